// Holds what is said about members that join, leave or change their keys (phrases.h).
#pragma once

#define CADUCEUS_MEMBER_PHRASES(X)                                                                                                                                                \
  /* Who belongs to the consortium. */                                                                                                                                            \
  X(seat_epoch, "epoch of the committee", "委员会任期")                                                                                                                           \
  X(seat_members, "members", "成员")                                                                                                                                              \
  X(seat_quorum, "members that decide", "作出决定所需的成员数")                                                                                                                   \
  X(seat_rotates, "its key rotates on", "密钥轮换时间")                                                                                                                           \
  X(seat_approvals, "the members' approvals", "各成员的同意记录")                                                                                                                 \
  X(seat_application, "the application", "申请")                                                                                                                                  \
  X(seat_fingerprint, "its fingerprint", "申请的指纹")                                                                                                                            \
  X(seat_joined, "{0} has joined.", "{0} 已加入。")                                                                                                                               \
  X(seat_rotated, "{0} has rotated its key.", "{0} 已轮换密钥。")                                                                                                                 \
  X(seat_left, "{0} has closed; {1} keeps its records.", "{0} 已停止运营，其病历由 {1} 保管。")                                                                                   \
  X(seat_expelled, "{0} is expelled.", "{0} 已被除名。")                                                                                                                          \
  X(seat_join_stands, "{0} has applied. So far {1} approved; it takes {2} members.",                                                                                              \
    "{0} 已提出申请。目前同意的有 {1}；共需 {2} 个成员同意。")                                                                                                                    \
  X(seat_expulsion_stands, "{0} is to be expelled. So far {1} approved; it takes {2} members.",                                                                                   \
    "拟将 {0} 除名。目前同意的有 {1}；共需 {2} 个成员同意。")                                                                                                                     \
  X(seat_waits_for_node, "{0} is approved, and joins as soon as its node runs and has caught up with both chains.",                                                               \
    "{0} 已获同意，其节点运行并追上两条链后即加入。")                                                                                                                             \
  X(seat_gets_keys, "{0} is admitted to its keys: its operator goes on by caduceus enrol.",                                                                                       \
    "{0} 已获准领取密钥：请其管理员再次运行 caduceus enrol。")                                                                                                                    \
  X(seat_withdrawn, "This hospital's approval concerning {0} is taken back.", "本院已撤回关于 {0} 的同意。")                                                                      \
  X(seat_none, "this hospital has no seat in the consortium yet: see caduceus hospital apply",                                                                                    \
    "本院尚不是联盟成员：见 caduceus hospital apply")                                                                                                                             \
  X(seat_gone, "this hospital has left the consortium, or was expelled: it can come back only under another name",                                                                \
    "本院已退出联盟或被除名：只能以另一个名称重新加入")                                                                                                                           \
  X(seat_has_one, "this hospital has its seat, and the key of it: there is nothing to apply for", "本院已是成员并持有相应密钥：无需申请")                                         \
  X(seat_key_lacks,                                                                                                                                                               \
    "this hospital lacks the key of its seat, and does not vote: was it restored from a backup of before a " "rotation? The others can replace the key: caduceus hospital apply", \
    "本院缺少其席位的密钥，无法投票：是否从轮换之前的备份恢复？其他成员可为本院更换密钥：caduceus hospital apply")                                                                \
  X(seat_applied,                                                                                                                                                                 \
    "Give the file to a member, and start this hospital's node. Read the fingerprint out to the operators of " "{0} members: each approves by caduceus hospital admit.",          \
    "请把此文件交给任一成员，并启动本院节点。向 {0} 个成员的管理员念出指纹：各方用 caduceus hospital admit 表示同意。")                                                           \
  X(seat_admit_whom, "say who is to be admitted: by --application, or by --hospital", "请用 --application 或 --hospital 指明要接纳的医院")                                        \
  X(seat_wants_fingerprint, "ask the newcomer's operator for the fingerprint of the application, by phone, and give it by --fingerprint",                                         \
    "请通过电话向申请方管理员索取申请的指纹，并用 --fingerprint 给出")                                                                                                            \
  X(seat_other_fingerprint,                                                                                                                                                       \
    "the application has another fingerprint: read it again; if it stays so, somebody has changed the " "application, and you must not approve",                                  \
    "申请的指纹与此不符：请再核对一次；若仍不符，说明申请被人改动过，切勿同意")                                                                                                   \
  X(seat_no_application, "there is no application of {0}: the first member that approves gives its file by --application",                                                        \
    "没有 {0} 的申请：第一个表示同意的成员须用 --application 给出申请文件")                                                                                                       \
  X(seat_not_ours, "this hospital has not approved of that", "本院并未对此表示同意")                                                                                              \
  X(seat_bad_day, "\"{0}\" is no day that is to come: write it as 2027-01-31", "“{0}”不是将来的日期：请写成 2027-01-31 这样的形式")                                               \
  X(seat_planned, "The node rotates the key at {0}, or as soon after as it runs. Backups from now on have the new key.",                                                          \
    "节点将在 {0} 轮换密钥；若届时未运行，则在其后运行时轮换。此后的备份均包含新密钥。")                                                                                          \
  X(seat_called_off, "No rotation is planned.", "没有计划中的密钥轮换。")                                                                                                         \
  X(seat_rotating, "The node rotates the key…", "节点正在轮换密钥…")                                                                                                              \
  X(seat_has_rotated,                                                                                                                                                             \
    "The hospital votes by its new key, and the old one counts for nothing. Make a backup now: older ones " "lack the new key.",                                                  \
    "本院已改用新密钥投票，旧密钥不再有效。请立即备份：此前的备份不含新密钥。")                                                                                                   \
  X(seat_node_silent,                                                                                                                                                             \
    "nothing has changed within a minute: does the hospital's node run, and is it in step? caduceus hospital " "members shows when it is done",                                   \
    "一分钟内没有变化：本院节点是否在运行并已同步？完成后可用 caduceus hospital members 查看")                                                                                    \
  /* A hospital closes. */                                                                                                                                                        \
  X(closing_refused, "the hospital cannot leave", "本院无法退出")                                                                                                                 \
  X(closing_not_oneself, "name another member than this hospital", "请指定本院以外的成员")                                                                                        \
  X(closing_for_good,                                                                                                                                                             \
    "this hands all records over to {0}, ends all licences of the hospital's doctors, and cannot be undone: " "say --for-good",                                                   \
    "此操作会把全部病历移交给 {0}，终止本院所有医生的执照，且不可撤销：请加上 --for-good")                                                                                        \
  X(closing_too_few_up,                                                                                                                                                           \
    "fewer than {0} other members are connected: SUP would stand still without this hospital. Wait until they " "are back",                                                       \
    "已连接的其他成员不足 {0} 个：本院退出后 SUP 将会停止。请等它们恢复")                                                                                                         \
  X(closing_agreed,                                                                                                                                                               \
    "This hospital will keep the records of {0}. There the operator goes on: caduceus hospital close " "--successor {1}",                                                         \
    "本院将保管 {0} 的病历。请对方管理员继续执行：caduceus hospital close --successor {1}")                                                                                       \
  X(closing_so_far, "{0} records are handed over…", "已移交 {0} 份病历…")                                                                                                         \
  X(closing_waits, "Waiting for MED to have the last {0} records…", "正在等待最后 {0} 份病历上链…")                                                                               \
  X(closing_not_on_med, "MED has not taken the last records within an hour: see that somebody mines, and give this command again",                                                \
    "一小时内最后的病历仍未上链：请确认有人在挖矿，然后重新执行本命令")                                                                                                           \
  X(closing_done,                                                                                                                                                                 \
    "The hospital has left. {0} keeps its {1} records, and tells its {2} patients. Make a last backup, for " "the access log, and then stop the node.",                           \
    "本院已退出。{0} 保管本院的 {1} 份病历，并通知 {2} 名患者。请做最后一次备份以保存访问日志，然后停止节点。")                                                                   \
  X(warns_hospital_gone,                                                                                                                                                          \
    "{0} is no member of the consortium any more, so your licence has ended: ask the hospital where you work now for an invitation",                                              \
    "{0} 已不再是联盟成员，您的执照随之终止：请向现在任职的医院索取邀请码")                                                                                                       \
  /* A patient replaces her keys. */                                                                                                                                              \
  X(replace_needs_new,                                                                                                                                                            \
    "the old wallet and the new one are the same patient's, or of two networks: start a new wallet first, by " "an invitation of any hospital",                                   \
    "新旧钱包属于同一身份，或不在同一网络：请先凭任一医院的邀请码建立新钱包")                                                                                                     \
  X(replace_nothing, "No hospital knows the old keys, so there is nothing to move. Go on with this new wallet.",                                                                  \
    "没有医院登记过旧密钥，因此没有需要转移的内容。请继续使用这个新钱包。")                                                                                                       \
  X(replace_done, \
    "Your records at {0} belong to your new keys now, and all that was granted by the old ones has ended. " \
    "Give your doctors your new card, and enrol your biometrics again. Who read your records before, {1} " \
    "still shows.", \
    "您在 {0} 的病历已归入新密钥，凭旧密钥作出的授权已全部失效。请把新的就诊卡交给您的医生，并重新登记生物特征。此前的访问记录仍可在 {1} 中查看。")                                                                                                                                                               \
  X(replace_waits, "the old keys still count at {0}: give this command again, or go to the desk there",                                                                           \
    "旧密钥在 {0} 仍然有效：请重新执行本命令，或前往该院服务台")
