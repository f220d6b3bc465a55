// Holds what is said about the master secrets that hospitals hold together (phrases.h).
#pragma once

#define CADUCEUS_CUSTODY_PHRASES(X)                                                                                                                    \
  /* Who holds them. */                                                                                                                                \
  X(shares_holders, "hospitals that hold shares", "持有份额的医院")                                                                                    \
  X(shares_threshold, "hospitals that it takes", "所需医院数")                                                                                         \
  X(shares_round, "round of dealing", "分发轮次")                                                                                                      \
  X(shares_held, "Any {0} of these {1} hospitals together issue keys and open vaults. Fewer can do neither.",                                          \
    "这 {1} 家医院中任意 {0} 家合作即可签发密钥、开启紧急索引；少于此数则都做不到。")                                                                  \
  X(shares_with_authority, "The authority still holds the master secrets alone: see caduceus pkg hand-over.",                                          \
    "主密钥仍由注册机构单独持有：见 caduceus pkg hand-over。")                                                                                         \
  X(shares_lacking, "Without a share: {0}. A member gets one by itself, some minutes after its node runs.",                                            \
    "没有份额：{0}。成员的节点运行几分钟后即会自动获得份额。")                                                                                         \
  X(shares_dealing, "Shares are being dealt. This step waits for all hospitals until {0}.",                                                            \
    "正在分发份额。当前步骤最迟等待各医院至 {0}。")                                                                                                    \
  /* The authority hands over. */                                                                                                                      \
  X(hand_over_looks, "looking up the accounts of all whom the authority has enrolled", "正在查询注册机构注册过的所有人的账户")                         \
  X(hand_over_keys, "1 of 4: waiting for the hospitals' keys, until {0} at the latest",                                                                \
    "第 1 步（共 4 步）：等待各医院的密钥，最迟至 {0}")                                                                                                \
  X(hand_over_deals, "2 of 4: dealing, until {0} at the latest", "第 2 步（共 4 步）：分发份额，最迟至 {0}")                                           \
  X(hand_over_verdicts, "3 of 4: the hospitals check their shares, until {0} at the latest",                                                           \
    "第 3 步（共 4 步）：各医院核对份额，最迟至 {0}")                                                                                                  \
  X(hand_over_receipts, "4 of 4: the hospitals show that they have their shares, until {0} at the latest",                                             \
    "第 4 步（共 4 步）：各医院证明已持有份额，最迟至 {0}")                                                                                            \
  X(hand_over_done, "The hospitals hold the master secrets now, and {0} is deleted. Destroy every copy of it, in backups too.",                        \
    "主密钥现由各医院共同持有，{0} 已删除。请销毁它的所有副本，包括备份中的副本。")                                                                    \
  X(hand_over_failed,                                                                                                                                  \
    "too few hospitals took part, so the authority keeps its secrets. Start the nodes that are down, and run this command again. Not heard from: {0}", \
    "参与的医院过少，注册机构仍保留主密钥。请启动已停机的节点后再次运行此命令。未响应：{0}")                                                           \
  X(hand_over_refused, "the hospitals refused: {0}", "各医院拒绝了此操作：{0}")                                                                        \
  X(hand_over_member_unregistered, "the member {0} has no account yet: it has to run caduceus register first",                                         \
    "成员 {0} 还没有账户：请其先运行 caduceus register")                                                                                               \
  X(hand_over_a_patient, "a patient", "一位患者")                                                                                                      \
  X(hand_over_unregistered,                                                                                                                            \
    "{0} have enrolled and have no account yet, among them: {1}. Afterwards they would need a new invitation. Let them finish, or give --anyway",      \
    "有 {0} 人已注册但还没有账户，其中包括：{1}。移交后他们需要新的邀请。请等他们完成，或加上 --anyway")                                               \
  X(hand_over_other_network,                                                                                                                           \
    "this authority serves another network too, where nobody could enrol any more. If that is meant, give --anyway",                                   \
    "该注册机构还服务于另一个网络，移交后该网络将无法再注册。如确认无误，请加上 --anyway")                                                             \
  X(hand_over_serves, "caduceus pkg serve or pkg hand-over runs in {0}: stop it first",                                                                \
    "{0} 中正在运行 caduceus pkg serve 或 pkg hand-over：请先停止它")                                                                                  \
  X(hand_over_unfinished, "the authority in {0} has begun to hand its secrets over: run caduceus pkg hand-over again, which goes on",                  \
    "{0} 中的注册机构已开始移交主密钥：请再次运行 caduceus pkg hand-over 以继续")                                                                      \
  X(hand_over_is_done, "the authority in {0} has handed its secrets over. Hospitals enrol newcomers now: see caduceus hospital invite",                \
    "{0} 中的注册机构已移交主密钥。现在由医院为新人注册：见 caduceus hospital invite")
