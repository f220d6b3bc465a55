// Holds what is said of receipts, and of the page that shows both chains to everybody (phrases.h).
#pragma once

#define CADUCEUS_CHAIN_PHRASES(X)                                                                                                              \
  /* A patient makes a receipt. */                                                                                                             \
  X(receipt_not_made, "no receipt was made", "未能生成凭证")                                                                                   \
  X(receipt_saved, "{0} shows anybody that the record is unchanged: caduceus verify {0} --genesis FILE, or any hospital's page /chain",        \
    "{0} 可向任何人证明病历未被改动：caduceus verify {0} --genesis 文件，或任一医院的 /chain 页面")                                            \
  X(receipt_may_lose, "No hospital has confirmed its block yet. Make another receipt in some minutes: that one counts for ever.",              \
    "所在区块尚未得到医院确认。请几分钟后再生成一份，届时长期有效。")                                                                          \
  X(too_long_for_receipt, "{0} is longer than {1} MB: there is no receipt of such a record", "{0} 超过 {1} MB：无法为其生成凭证")              \
  /* What holds in a receipt. */                                                                                                               \
  X(receipt_anchor_holds, "the hospitals: {0} signed block {1} of their chain, which confirms the public chain up to block {2}",               \
    "医院：{0} 签署了共用链区块 {1}，确认公开链至区块 {2}")                                                                                    \
  X(receipt_no_anchor, "the hospitals: none has confirmed this block yet", "医院：尚无医院确认该区块")                                         \
  X(receipt_block_holds, "the block: {0}, of {1}, has its proof of work", "区块：{0}，{1}，工作量证明有效")                                    \
  X(receipt_above_holds, "the way up: {0} more blocks lead from it to the confirmed one", "衔接：其后 {0} 个区块通向已确认的区块")             \
  X(receipt_is_confirmed_block, "the way up: it is the confirmed block itself", "衔接：它就是已确认的区块")                                    \
  X(receipt_other_block, "the way up: another block {0} is confirmed", "衔接：得到确认的是另一个区块 {0}")                                     \
  X(receipt_proof_holds, "the place: the record stands in this block, by {0} of {1}", "位置：病历在该区块中，由 {1} 的 {0} 写入")              \
  X(receipt_record_holds, "the record: its hash, with the salt, is the one in the block", "病历：其加盐哈希与区块中的一致")                    \
  X(receipt_not_looked_at, "{0}: not checked, since it rests on what does not hold", "{0}：未核对，因为它所依据的部分无效")                    \
  X(receipt_record, "the record", "病历")                                                                                                      \
  X(receipt_proof, "the place", "位置")                                                                                                        \
  X(receipt_block, "the block", "区块")                                                                                                        \
  X(receipt_above, "the way up", "衔接")                                                                                                       \
  X(receipt_anchor, "the hospitals", "医院")                                                                                                   \
  /* What does not, by the part of the file. */                                                                                                \
  X(receipt_of_other_kind, "this is no receipt, or not a whole one", "这不是凭证，或内容不完整")                                               \
  X(receipt_of_other_version, "the receipt is of a newer format: upgrade this program", "凭证采用了更新的格式：请升级本程序")                  \
  X(receipt_of_other_committee, "other hospitals signed than this program knows: upgrade it", "签名医院的组成与本程序所知不同：请升级")        \
  X(receipt_of_other_network, "the receipt is of another consortium than this genesis", "凭证不属于此创世配置的联盟")                          \
  X(receipt_anchor_fails, "the hospitals did not sign this", "医院签名无效")                                                                   \
  X(receipt_block_fails, "the block was changed, or has no proof of work", "区块已被改动，或没有工作量证明")                                   \
  X(receipt_above_fails, "the blocks do not lead to the one that the hospitals confirmed", "各区块未能通向医院所确认的区块")                   \
  X(receipt_proof_fails, "the record does not stand in this block", "病历不在该区块中")                                                        \
  X(receipt_record_fails, "the record was changed, or its salt", "病历或盐值已被改动")                                                         \
  /* What all of it comes to. */                                                                                                               \
  X(receipt_holds, "The record is unchanged since the hospitals confirmed it, {0}.", "自医院于 {0} 确认以来，病历未被改动。")                  \
  X(receipt_is_open,                                                                                                                           \
    "The record is unchanged, and in a block that may still lose its place. Only a newer receipt shows whether it kept it.",                   \
    "病历未被改动，但所在区块仍可能被取代。需用更新的凭证才能确定。")                                                                          \
  X(receipt_is_lost,                                                                                                                           \
    "The record is unchanged, but its block lost its place: this receipt does not show that the record is on the chain. Ask for a newer one.", \
    "病历未被改动，但所在区块已被取代：此凭证不能证明病历在链上。请索取更新的凭证。")                                                          \
  X(receipt_fails, "This receipt shows nothing: {0}", "此凭证不能证明任何内容：{0}")                                                           \
  /* The public door. */                                                                                                                       \
  X(door_is_open, "both chains for everybody", "向所有人公开的两条链")                                                                         \
  X(door_has_wallet, "the wallet for patients' phones", "患者手机上的钱包")                                                                    \
  X(door_invites, "On a phone she needs only this link: {0}", "在手机上只需打开此链接：{0}")                                                   \
  X(door_wants_url, "\"{0}\" is no address for phones: write https://h1.example, without a path",                                              \
    "“{0}”不是可供手机访问的地址：请写成 https://h1.example，不带路径")                                                                        \
  X(door_cannot_open, "the door {0} cannot be opened: {1}", "无法开放 {0}：{1}")                                                               \
  X(door_wants_place, "\"{0}\" is no address of this computer: write 127.0.0.1:8080, 0.0.0.0:443 or [::]:443",                                 \
    "“{0}”不是本机地址：请写 127.0.0.1:8080、0.0.0.0:443 或 [::]:443")                                                                         \
  X(chain_too_many, "too many requests come from your address: wait a moment", "您的地址请求过多：请稍候")                                     \
  X(chain_not_here, "there is no such block here, or not any more", "此处没有这个区块，或已不再保留")                                          \
  X(chain_search_for, "search for a block's number, a hash of 64 digits, or a hospital's name", "请搜索区块编号、64 位哈希值或医院名称")       \
  X(chain_not_read, "the chains cannot be read just now: try again in a moment", "暂时无法读取链数据：请稍后再试")                             \
  /* caduceus try. */                                                                                                                          \
  X(try_chains, "both chains, open to everybody", "两条链，对所有人公开")
