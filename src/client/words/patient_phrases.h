// Holds what is said of a patient's wallet, its recovery and its vault (phrases.h).
#pragma once

// What only a patient's commands say.
#define CADUCEUS_PATIENT_PHRASES(X)                                                                                                                                               \
  /* Labels. */                                                                                                                                                                   \
  X(identity, "identity", "身份")                                                                                                                                                 \
  X(account, "account of your emergency index", "急诊目录账户")                                                                                                                   \
  X(card, "card, for hospitals and doctors", "就诊卡（交给医院和医生）")                                                                                                          \
  X(relay, "mailbox host", "消息存放于")                                                                                                                                          \
  X(state, "state", "状态")                                                                                                                                                       \
  X(refused_letters, "messages rejected", "被拒消息")                                                                                                                             \
  X(new_records, "new records", "新病历")                                                                                                                                         \
  X(new_accesses, "new entries on who read your records", "新的病历查看记录")                                                                                                     \
  X(new_replies, "answers to your disputes", "对您争议的答复")                                                                                                                    \
  X(open_questions, "requests waiting for you", "待您答复的请求")                                                                                                                 \
  X(slot, "lock of your emergency index", "急诊目录的锁")                                                                                                                         \
  X(holders, "held by", "保管医院")                                                                                                                                               \
  X(published, "records put into your emergency index", "已加入急诊目录的病历")                                                                                                   \
  X(waiting, "records waiting for the chain", "等待上链的病历")                                                                                                                   \
  X(dispute, "dispute", "争议")                                                                                                                                                   \
  X(told, "the hospital has your note", "医院已收到您的陈述")                                                                                                                     \
  X(backup, "backup", "备份")                                                                                                                                                     \
  X(restored, "restored to", "恢复到")                                                                                                                                            \
  X(entries, "entries", "条目")                                                                                                                                                   \
  X(file, "file", "文件")                                                                                                                                                         \
  X(bytes, "bytes", "字节")                                                                                                                                                       \
  X(media_type, "media type", "媒体类型")                                                                                                                                         \
  X(complete, "all hospitals, and the chain that they share, were asked", "已询问所有医院及其共用的链")                                                                           \
  X(yes, "yes", "是")                                                                                                                                                             \
  X(no, "no", "否")                                                                                                                                                               \
  /* Questions on the terminal. */                                                                                                                                                \
  X(backup_passphrase, "the passphrase of the backup: ", "备份的口令：")                                                                                                          \
  /* Where a record stands. */                                                                                                                                                    \
  X(erased, "erased by the hospital", "医院已删除")                                                                                                                               \
  /* What was done with records. */                                                                                                                                               \
  X(access_consented, "{0} read with your consent at {1}, for {2}: {3}", "{0} 经您同意查看了您在 {1} 的病历，用途：{2}：{3}")                                                     \
  X(access_opened, "{0} asked to open your emergency index ({1})", "{0} 请求打开您的急诊目录（{1}）")                                                                             \
  X(access_read, "{0} read in an emergency ({1}): {2}", "{0} 在紧急情况下查看了病历（{1}）：{2}")                                                                                 \
  X(access_asked, "{0} asked in an emergency ({1}) for {2}", "{0} 在紧急情况下请求查看病历（{1}）：{2}")                                                                          \
  X(no_reason_known, "no reason is known", "原因未知")                                                                                                                            \
  X(concern_not_answered, "the hospitals' chain has the request; no hospital has reported releasing records yet",                                                                 \
    "医院共用的链上已有请求，但尚无医院表示提供过资料")                                                                                                                           \
  X(concern_not_on_sup, "ALARM: {0} released records, but the hospitals' chain has no such request",                                                                              \
    "警报：{0} 已答复，但医院共用的链上没有该请求")                                                                                                                               \
  X(concern_not_granted, "ALARM: {0} released records under a grant that is not yours", "警报：{0} 依据并非您发出的授权作答")                                                     \
  X(concern_not_logged, "ALARM: the doctor reported this access, but the audit log of {0} does not have it",                                                                      \
    "警报：医生报告了这次查看，但 {0} 的访问日志中没有记录")                                                                                                                      \
  X(concern_after_revocation, "ALARM: {0} released records after it had revoked the grant", "警报：{0} 在撤销授权之后仍作答")                                                     \
  X(concern_not_signed, "ALARM: the doctor did not sign what {0} shows", "警报：{0} 出示的请求并非由该医生签名")                                                                  \
  X(concern_other_log, "{0} showed a different log before: it was restored from a backup, or is hiding something",                                                                \
    "{0} 先前出示的是另一份日志：它曾由备份恢复，或有所隐瞒")                                                                                                                     \
  X(disputed, "disputed by you", "您已提出争议")                                                                                                                                  \
  X(answered, "the hospital answered: {0}", "医院答复：{0}")                                                                                                                      \
  X(log_refused, "its audit log was rejected", "医院出示的访问日志未被接受")                                                                                                      \
  /* What went wrong. */                                                                                                                                                          \
  X(not_a_patient, "{0} is not a patient", "{0} 不是患者")                                                                                                                        \
  X(not_initialised, "there is no wallet in {0}: run caduceus patient init first", "{0} 中没有钱包：请先运行 caduceus patient init")                                              \
  X(file_is_there, "{0} already exists: give another file", "{0} 已存在：请给出另一个文件")                                                                                       \
  X(enrolled_there, "somebody has enrolled in {0}: give another --dir", "{0} 中已有人注册：请用 --dir 给出另一个目录")                                                            \
  X(the_backup, "the backup", "备份")                                                                                                                                             \
  X(keys_in_backup, "the keys in the backup", "备份中的密钥")                                                                                                                     \
  X(not_restored, "{0} was not restored", "未能从 {0} 恢复")                                                                                                                      \
  X(not_granted, "the grant was not made", "未能授权")                                                                                                                            \
  X(not_denied, "the request was not denied", "未能拒绝该请求")                                                                                                                   \
  X(not_revoked, "the grant was not revoked", "未能撤销授权")                                                                                                                     \
  X(not_disputed, "the dispute was not made", "未能提出争议")                                                                                                                     \
  X(other_words, "the answer that {0} sent you differs from the one it recorded for this dispute on the hospitals' chain",                                                        \
    "{0} 写给您的话与其在医院共用的链上对争议的答复不符")                                                                                                                         \
  X(visit_refused, "the hospital could not be linked", "未能与医院商定密钥")                                                                                                      \
  X(not_enrolled, "your biometrics were not enrolled", "未能登记生物特征")                                                                                                        \
  X(not_published, "your emergency index was not brought up to date", "未能更新急诊目录")                                                                                         \
  X(no_bytes, "the record was not received", "未能取得病历")                                                                                                                      \
  X(publish_slow, "not all records are on the chain yet: the next sync will continue", "链尚未收录全部病历：下次同步时继续")                                                      \
  X(newer_slot,                                                                                                                                                                   \
    "your emergency index is newer than this wallet, so the card shown here may be cancelled: use the device that changed it, or make a new card or enrol your biometrics again", \
    "急诊目录比此钱包更新，此处显示的急救卡可能已注销：请使用作出更改的设备，或重新生成急救卡、重新登记生物特征")                                                                 \
  X(revocation_waits, "the revocation is not confirmed yet: the next sync asks the hospital to confirm it",                                                                       \
    "撤销尚未得到确认：下次同步时会再请医院确认")                                                                                                                                 \
  /* How current a list is. */                                                                                                                                                    \
  X(as_of, "as of {0}", "截至 {0}")                                                                                                                                               \
  X(never_fetched, "nothing was fetched yet: run this again without --offline", "尚未取得任何内容：请去掉 --offline 再运行一次")                                                  \
  X(mail_not_fetched, "your messages could not be fetched, so this may be out of date: {0}", "未能取得您的消息，内容可能不是最新：{0}")                                           \
  X(letter_dropped, "a message was dropped: {0}", "一条消息已丢弃：{0}")                                                                                                          \
  X(so_far_letters, "{0} messages read so far", "已读取 {0} 条消息")                                                                                                              \
  X(licence_not_checked, "whether {0} still works there could not be checked: {1}", "无法核实 {0} 是否仍在该院任职：{1}")                                                         \
  X(chain_not_asked, "the status of your records on the chain could not be looked up: {0}", "无法查询病历在链上的状态：{0}")                                                      \
  X(serving, "checking for messages every {0} s, until you press Ctrl-C", "每 {0} 秒读取一次消息，按 Ctrl-C 结束")                                                                \
  /* First visits and backups. */                                                                                                                                                 \
  X(first_visit_done, "{0} is now linked, and can send you your records", "{0} 已认识您，可以向您发送病历")                                                                       \
  X(visited_again, "{0} has your newest card, and sends you your records again", "{0} 已有您最新的就诊卡，并将重新发送您的病历")                                                  \
  X(other_keys_there,                                                                                                                                                             \
    "{0} knows you by keys that this wallet has lost: restore a newer backup, or go to its front desk with your identity card",                                                   \
    "{0} 所记录的密钥在此钱包中已丢失：请恢复较新的备份，或携带身份证件到该院服务台")                                                                                             \
  X(make_a_backup,                                                                                                                                                                \
    "if this computer is lost, you will lose access to your records at that hospital. Make a backup now: caduceus patient backup --dir {0} --out FILE",                           \
    "若电脑丢失，您将无法再进入该院。请立即备份：caduceus patient backup --dir {0} --out 文件")                                                                                   \
  X(backup_written, "the backup was brought up to date: {0}", "备份已更新：{0}")                                                                                                  \
  X(backup_failed, "the backup was not brought up to date: {0}. Run caduceus patient backup --dir {1} --out FILE",                                                                \
    "备份未能更新：{0}。请运行 caduceus patient backup --dir {1} --out 文件")                                                                                                     \
  X(no_such_folder, "there is no folder {0}: make it first, or connect the disk", "没有文件夹 {0}：请先创建，或连接磁盘")                                                         \
  X(backup_inside, "{0} is inside {1}, and would be lost with it: choose a location outside it, preferably on another disk",                                                      \
    "{0} 位于 {1} 之内，会一同丢失：请给出其外的位置，最好在另一磁盘上")                                                                                                          \
  X(last_backup, "last backup", "上次备份")                                                                                                                                       \
  X(backup_age, "{0}, in {1}", "{0}，位于 {1}")                                                                                                                                   \
  X(no_backup, "none is known", "未知")                                                                                                                                           \
  X(backup_lacks, "it lacks the keys for {0}: run caduceus patient backup --dir {1} --out FILE",                                                                                  \
    "其中缺少与 {0} 商定的密钥：请运行 caduceus patient backup --dir {1} --out 文件")                                                                                             \
  X(warns_no_backup, "You have no backup: if this computer is lost, so are your keys. Make one now, preferably on another disk.",                                                 \
    "您还没有备份：电脑一旦丢失，您的密钥也会丢失。请立即备份，最好存放在另一磁盘上。")                                                                                           \
  X(warns_old_backup,                                                                                                                                                             \
    "Your backup lacks the keys for {0}: make a new one, or you will lose access to your records there if this computer is lost.",                                                \
    "您的备份中缺少与 {0} 商定的密钥：请重新备份，否则电脑丢失后将无法再与其联系。")                                                                                              \
  X(minutes_ago, "{0} min ago", "{0} 分钟前")                                                                                                                                     \
  X(hours_ago, "{0} h ago", "{0} 小时前")                                                                                                                                         \
  X(days_ago, "{0} days ago", "{0} 天前")                                                                                                                                         \
  X(new_passphrase, "the new passphrase: ", "新口令：")                                                                                                                           \
  X(passphrase_changed, "the passphrase was changed. Earlier backups still use the old passphrase: make a new backup",                                                            \
    "口令已更改。此前的备份仍需旧口令：请重新备份")                                                                                                                               \
  /* Emergency index. */                                                                                                                                                          \
  X(emergency_index, "emergency index", "急诊目录")                                                                                                                               \
  X(no_emergency_index, "none, so doctors cannot find your records in an emergency: caduceus patient emergency card --dir {0}",                                                   \
    "无，届时无人能找到您的病历：caduceus patient emergency card --dir {0}")                                                                                                      \
  X(index_has_all, "has all your records", "包含您的全部病历")                                                                                                                    \
  X(index_lacks, "{0} of your records are not in it yet: caduceus patient sync puts them there",                                                                                  \
    "尚有 {0} 份病历未加入：caduceus patient sync 会将其加入")                                                                                                                    \
  X(index_waits, "your emergency index is not up to date yet: {0}", "急诊目录尚未更新：{0}")                                                                                      \
  X(index_is_written, "waiting for the chain: {0} of your records are not in your emergency index yet",                                                                           \
    "正在等待上链：尚有 {0} 份病历未加入急诊目录")                                                                                                                                \
  X(warns_no_index, "Emergency access is not set up: if you are unconscious, no doctor can find your records.",                                                                   \
    "尚未设置急诊访问：若您昏迷，医生将无法找到您的病历。")                                                                                                                       \
  X(warns_not_in_index, "{0} of your records would not be found in an emergency yet: syncing adds them once they are on the chain.",                                              \
    "紧急情况下尚有 {0} 份病历无法找到：上链后，同步时会自动加入。")                                                                                                              \
  X(summary_title, "Patient summary", "患者摘要")                                                                                                                                 \
  X(summary_in_words, "{0} ({1}) appears in the file as text only: its record is not valid FHIR",                                                                                 \
    "{0}（{1}）在文件中仅以文字列出：该病历不符合 FHIR 格式")                                                                                                                     \
  /* Records. */                                                                                                                                                                  \
  X(hospitals_visited, "linked hospitals", "认识您的医院")                                                                                                                        \
  X(records_confirmed, "of these confirmed on the chain", "其中已在链上确认")                                                                                                     \
  X(record_confirmed, "confirmed on the chain", "已在链上确认")                                                                                                                   \
  X(record_in_block, "on the chain, confirmed soon", "已上链，即将确认")                                                                                                          \
  X(record_on_its_way, "on its way to the chain: about 20 s", "正在上链：约 20 秒")                                                                                               \
  X(record_late, "not on the chain: ask {0} why", "未上链：请向 {0} 询问原因")                                                                                                    \
  X(record_replaced_by, "replaced by {0}", "已被 {0} 取代")                                                                                                                       \
  X(record_withdrawn, "withdrawn by the doctor", "医生已撤回")                                                                                                                    \
  X(no_records_yet, "you have no records yet: add a hospital, and they will arrive when you sync",                                                                                \
    "您还没有病历：添加医院后，同步即可收到")                                                                                                                                     \
  X(several_places, "several hospitals have a record {0}: write one of {1}", "多家医院都有病历 {0}：请写明其中之一：{1}")                                                         \
  X(place_elsewhere, "{0} is a record at {1}, but only records at {2} can be chosen here", "{0} 是 {1} 的病历，而此处涉及的是 {2} 的病历")                                        \
  X(hospitals_there_are, "there is no hospital {0} here: choose from {1}", "这里没有医院 {0}：有 {1}")                                                                            \
  X(read_which, "which record? Give --record 1.2, or --all", "读取哪份病历？请给出 --record 1.2 或 --all")                                                                        \
  X(all_read, "{0} records were written to {1}; {2} were there before", "已将 {0} 份病历写入 {1}；{2} 份此前已有")                                                                \
  X(erased_not_read, "{0} records were erased by their hospitals", "{0} 份病历已被医院删除")                                                                                      \
  X(not_all_read, "{0} records were not received; the same command tries them again:", "{0} 份病历未能取得，再次运行同一命令会重试：")                                            \
  X(so_far_read, "{0} of {1} records are here", "已取得 {0} 份病历，共 {1} 份")                                                                                                   \
  X(so_far_received, "{0} of {1} MB received", "已接收 {0} MB，共 {1} MB")                                                                                                        \
  X(too_long_to_show, "{0} is longer than {1} MB: save it with caduceus patient read --record {0} --out FILE",                                                                    \
    "{0} 超过 {1} MB：请用 caduceus patient read --record {0} --out 文件 保存")                                                                                                   \
  /* Requests and grants. */                                                                                                                                                      \
  X(doctor_of, "{0} of {1}", "{1} 的 {0}")                                                                                                                                        \
  X(works_there_no_longer, ", who no longer works at {0},", "（已不在 {0} 任职）")                                                                                                \
  X(once, "once", "1 次")                                                                                                                                                         \
  X(so_many_times, "{0} times", "{0} 次")                                                                                                                                         \
  X(request_sentence, "{0} asks for records of {1}, for {2} h, {3}: {4} (\"{5}\")",                                                                                               \
    "{0} 请求查看 {1} 的病历，{2} 小时内 {3}：{4}（“{5}”）")                                                                                                                      \
  X(records_there, "your records of {0}: {1}", "您在 {0} 的病历：{1}")                                                                                                            \
  X(newest_records_there, "your newest records of {0}: {1}", "您在 {0} 的最新病历：{1}")                                                                                          \
  X(keys_come_first, "{0} has sent you a request: you will see it once the doctor has synced again",                                                                              \
    "{0} 向您提出了请求：待医生再次同步后即可看到")                                                                                                                               \
  X(no_requests, "no requests are waiting for your answer", "没有医生在等您答复")                                                                                                 \
  X(how_to_answer, "to answer: caduceus patient grant {0} --records 1.1,1.2, or caduceus patient deny {0}",                                                                       \
    "答复方式：caduceus patient grant {0} --records 1.1,1.2，或 caduceus patient deny {0}")                                                                                       \
  X(you_said_no, "you said no to {0}", "您已拒绝 {0}")                                                                                                                            \
  X(you_said_no_unsent, "you said no to {0}, who will be told with the next sync", "您已拒绝 {0}，下次同步时对方会得知")                                                          \
  X(denied_before, "you have answered this request: you said no to {0}", "您已答复该请求：您拒绝了 {0}")                                                                          \
  X(granted_before, "you have answered this request. {0}", "您已答复该请求。{0}")                                                                                                 \
  X(grant_sentence, "{0} may read records of {1} until {2}, {3}, for {4}: {5}",                                                                                                   \
    "{0} 可在 {2} 之前查看 {1} 的病历，共 {3}，用途：{4}：{5}")                                                                                                                   \
  X(how_to_revoke, "to revoke it: caduceus patient revoke {0}", "撤销方式：caduceus patient revoke {0}")                                                                          \
  X(grant_unsent, "the doctor gets it with the next sync", "下次同步时医生会收到")                                                                                                \
  X(grant_to_whom, "which request are you answering? See caduceus patient requests. Without a request, give --doctor",                                                            \
    "您答复哪个请求？见 caduceus patient requests。若无请求，请给出 --doctor")                                                                                                    \
  X(unasked_needs, "without a request, give --hospital, --purpose and --hours", "没有请求时，请给出 --hospital、--purpose 和 --hours")                                            \
  X(no_keys_with_doctor,                                                                                                                                                          \
    "{0} has to ask you once (caduceus doctor ask), and you both sync: from then on you can share records without a request",                                                     \
    "请 {0} 先请求一次（caduceus doctor ask），双方各同步一次：此后您便可主动授权")                                                                                               \
  X(several_doctors, "several doctors are called {0}: write one of {1}", "有多位医生名为 {0}：请写明其中之一：{1}")                                                               \
  X(asked_time_is_over, "the time that the doctor asked for is over: set a duration with --hours",                                                                                \
    "医生所请求的时间已过：请用 --hours 指定时长")                                                                                                                                \
  X(doctor_is_dismissed, "{0} no longer works at {1}. If you still want to grant this, add --yes",                                                                                \
    "{0} 已不在 {1} 任职。若仍要授权，请加上 --yes")                                                                                                                              \
  X(given_in_force, "in force, used {0} of {1}", "有效，已用 {0}/{1} 次")                                                                                                         \
  X(given_used_up, "used up", "已用完")                                                                                                                                           \
  X(grant_ended, "ended", "已到期")                                                                                                                                               \
  X(grant_being_revoked, "taken back, {0} does not know yet", "已撤销，{0} 尚未收到")                                                                                             \
  X(grant_is_revoked, "revoked", "已撤销")                                                                                                                                        \
  X(no_grants, "no doctor may read your records, except in an emergency", "除紧急情况外，没有医生可以查看您的病历")                                                               \
  X(seen_stays, "The doctor's app deletes its copies. What the doctor has already seen, printed or saved cannot be taken back.",                                                  \
    "医生的应用会删除其中的副本。医生已经看过、打印或另存的内容无法收回。")                                                                                                       \
  X(you_revoked, "{0} can no longer read your records of {1} by this grant. Other grants and emergency access are not affected.",                                                 \
    "{0} 不能再凭此授权查看您在 {1} 的病历。其他授权和紧急访问不受影响。")                                                                                                        \
  /* Refusals. */                                                                                                                                                                 \
  /* Emergency index and accesses. */                                                                                                                                             \
  X(concern_other_records, "ALARM: {0} released records that your grant does not name", "警报：{0} 提供了您的授权未包含的病历")                                                   \
  X(concern_not_in_force, "ALARM: {0} released records before your grant began, or after it had ended",                                                                           \
    "警报：{0} 在您的授权生效之前或到期之后作答")                                                                                                                                 \
  X(concern_too_many_uses, "ALARM: {0} released records more often than you granted", "警报：{0} 作答次数超过授权次数")                                                           \
  X(for_reason, "reason {0} of the consortium's list", "原因：联盟列表第 {0} 项")                                                                                                 \
  X(which_grant, "which grant? Give its number: caduceus patient grants shows them",                                                                                              \
    "哪个授权？请给出编号：caduceus patient grants 可查看")                                                                                                                       \
  X(which_request, "which request? Give its number: caduceus patient requests shows them",                                                                                        \
    "哪个请求？请给出编号：caduceus patient requests 可查看")                                                                                                                     \
  X(no_index_yet, "you have no emergency index yet: run caduceus patient biometrics enrol first",                                                                                 \
    "您还没有急诊目录：请先运行 caduceus patient biometrics enrol")                                                                                                               \
  X(holder_is_older, "{0} runs release 0.1.0, which cannot hold the lock of your index: choose another, or wait for its upgrade",                                                 \
    "{0} 运行的是 0.1.0 版本，无法保管急诊目录的锁：请选择其他医院，或等待其升级")

// What is said about recovery codes and sealed backups.
#define CADUCEUS_RECOVERY_PHRASES(X)                                                                                                                                                          \
  /* The code. */                                                                                                                                                                             \
  X(recovery_code, "your recovery code", "您的恢复码")                                                                                                                                        \
  X(recovery_left, "recovery backup", "加密备份")                                                                                                                                             \
  X(recovery_left_at, "from {0}, at {1}", "{0}，存放于 {1}")                                                                                                                                  \
  X(recovery_not_left, "no hospital has one yet, so the code cannot restore your wallet yet",                                                                                                 \
    "尚无医院保存备份，恢复码暂时无法恢复任何内容")                                                                                                                                           \
  X(recovery_no_code_yet, "none, since you have no recovery code yet: caduceus patient recovery --dir {0}",                                                                                   \
    "无，因为您还没有恢复码：caduceus patient recovery --dir {0}")                                                                                                                            \
  X(recovery_advice,                                                                                                                                                                          \
    "Write the code down on paper, and keep it where you keep your passport: whoever has it can open your wallet. " "If this computer is lost, run on another one: caduceus patient recover", \
    "请把恢复码抄在纸上，与护照等证件放在一起：得到它的人就能打开您的钱包。如果这台电脑丢失，请在另一台上运行：caduceus patient recover")                                                     \
  /* What went wrong with a backup. */                                                                                                                                                        \
  X(recovery_no_room, "{0} entries did not fit in your recovery backup: make one in a file, too (caduceus patient backup)",                                                                   \
    "有 {0} 项内容在加密备份中放不下：请另外备份到文件（caduceus patient backup）")                                                                                                           \
  X(recovery_not_sealed, "your wallet has no recovery backup: make one in a file (caduceus patient backup)",                                                                                  \
    "您的钱包没有加密备份：请备份到文件（caduceus patient backup）")                                                                                                                          \
  X(recovery_odd_answer, "{0} sent an unexpected reply", "{0} 的答复与请求不符")                                                                                                              \
  X(recovery_nowhere, "no hospital has accepted your newest backup; the wallet will try again:", "尚无医院收存您最新的备份，将会重试：")                                                      \
  X(recovery_one_place, "only one hospital has your newest backup; the wallet will keep trying to store a second copy:",                                                                      \
    "只有一家医院存有您最新的备份，将会重试另一家：")                                                                                                                                         \
  X(recovery_two_copies, "another phone or computer is also backing up your wallet right now: use only one of them",                                                                          \
    "另一部手机或电脑上也有您的钱包，并且正在备份：请只使用其中一个")                                                                                                                         \
  X(recovery_records_wait, "{0} has not started resending your records; the wallet will ask again",                                                                                           \
    "{0} 尚未重新发送您的病历，将会再次请求")                                                                                                                                                 \
  X(recovery_code_ended, "this recovery code was replaced by a newer one: use that, or ask for one with caduceus patient recovery",                                                           \
    "此恢复码已被新的取代：请使用新的，或运行 caduceus patient recovery 获取")                                                                                                                \
  X(recovery_end_unconfirmed,                                                                                                                                                                 \
    "{0} has emptied the backup of your old code, but could not confirm that this will survive a restore of its own data: {1}",                                                               \
    "{0} 已清空旧恢复码的备份，但未能确认该院恢复数据后旧码依然失效：{1}")                                                                                                                    \
  X(recovery_code_stays, "you have the same recovery code as before, because it could not be cancelled everywhere: try again later. {0}",                                                     \
    "未能在各处停用旧恢复码，因此它仍然有效：请稍后重试。{0}")                                                                                                                                \
  /* Recovering. */                                                                                                                                                                           \
  X(recovery_asks_code, "your recovery code (it is not shown): ", "您的恢复码（不会显示）：")                                                                                                 \
  X(recovery_no_code, "no recovery code was given: type it on the terminal, or give it with --code-file or --code-fd",                                                                        \
    "未给出恢复码：请在终端输入，或用 --code-file 或 --code-fd 给出")                                                                                                                         \
  X(recovery_code_length, "the recovery code has {0} characters, and should have {1}", "恢复码有 {0} 个字符，应为 {1} 个")                                                                    \
  X(recovery_code_group, "the recovery code is mistyped: look at group {0} first", "恢复码有误：请先检查第 {0} 组")                                                                           \
  X(recovery_code_wrong, "the recovery code is mistyped: several characters are wrong, or two are swapped",                                                                                   \
    "恢复码有误：有多个字符不对，或有两个字符颠倒")                                                                                                                                           \
  X(recovery_where, "a hospital's address is needed: give any hospital's with --at, like h1.example:7013",                                                                                    \
    "向哪家医院查询？请用 --at 给出任意一家的地址，例如 h1.example:7013")                                                                                                                     \
  X(recovery_asks, "asking {0} …", "正在询问 {0}……")                                                                                                                                          \
  X(recovery_restores, "your wallet was found, and is being restored …", "已找到您的钱包，正在恢复……")                                                                                        \
  X(recovery_not_found,                                                                                                                                                                       \
    "none of the hospitals that responded has a backup for this code: check that it is your latest code, or try again when all hospitals are reachable",                                      \
    "能联系到的医院都没有此恢复码对应的备份：它是最新的吗？请在各医院都能联系上时重试")                                                                                                       \
  X(recovery_done, "Your wallet is back. Your records will arrive within minutes: caduceus patient records --dir {0}",                                                                        \
    "您的钱包已恢复。您的病历会在几分钟内重新送达：caduceus patient records --dir {0}")

// What is said about keyslots of version 3, which several hospitals open together.
#define CADUCEUS_VAULT_PHRASES(X)                                                                                                                                                                                                           \
  /* To patients. */                                                                                                                                                                                                                        \
  X(enrol_again,                                                                                                                                                                                                                            \
    "Please set up emergency access again: the hospitals now guard your scan together, so that none of them can guess or use it alone. Use another finger or your other eye, since the old lock could still reveal the one that you used.", \
    "请重新设置急诊访问：现在由多家医院共同保护您的扫描数据，任何一家都无法单独猜出或使用它。" "请换一根手指或另一只眼睛，因为旧锁仍可能泄露您之前用过的那一个。")                                                                          \
  X(enrol_again_how, "caduceus patient biometrics enrol --dir {0} --scan FILE --holder HOSPITAL",                                                                                                                                           \
    "caduceus patient biometrics enrol --dir {0} --scan 文件 --holder 医院")                                                                                                                                                                \
  X(too_many_scans, "at most {0} fingers or eyes can lock your index: give fewer scans",                                                                                                                                                    \
    "最多可用 {0} 根手指或眼睛锁定目录：请减少扫描文件")                                                                                                                                                                                    \
  X(too_few_keepers, "only {0} hospitals have the lock of your index, and {1} are needed; sync again when more of them answer: {2}",                                                                                                        \
    "只有 {0} 家医院保管了急诊目录的锁，而需要 {1} 家；请在更多医院恢复后再次同步：{2}")                                                                                                                                                    \
  X(slot_is_lost,                                                                                                                                                                                                                           \
    "neither this wallet nor a hospital that answers has the lock of your index: sync later, or enrol your biometrics again",                                                                                                               \
    "此钱包和有应答的医院都没有急诊目录的锁：请稍后再同步，或重新登记生物特征")                                                                                                                                                             \
  /* To doctors. */                                                                                                                                                                                                                         \
  X(the_scan, "the scan", "扫描")                                                                                                                                                                                                           \
  X(other_scan_count, "the patient enrolled {0} fingers or eyes, and {1} scans were given: give one of each, in the order of enrolment",                                                                                                    \
    "患者登记了 {0} 根手指或眼睛，而提供了 {1} 份扫描：请按登记顺序各提供一份")                                                                                                                                                             \
  X(scan_differs, "{0}. Each scan needs a new emergency request, which the patient sees: start emergency access again with the new scan",                                                                                                   \
    "{0}。每次扫描都需要新的急诊请求，患者事后可以看到：请用新的扫描重新发起急诊")                                                                                                                                                          \
  X(holder_lied, "{0} answered wrongly and was left out; tell your hospital's operator: {1}",                                                                                                                                               \
    "{0} 的答复有误，已被排除，请告知本院管理员：{1}")                                                                                                                                                                                      \
  X(too_few_holders,                                                                                                                                                                                                                        \
    "{0} hospitals have to compare the scan together, but fewer did; start emergency access again when more of them answer: {1}",                                                                                                           \
    "须由 {0} 家医院共同比对扫描，但参与的医院不足；请在更多医院恢复后重新发起急诊：{1}")                                                                                                                                                   \
  X(openings_used_up,                                                                                                                                                                                                                       \
    "the daily limit of emergency accesses for this patient, or for you, has been reached until midnight UTC; a doctor at another hospital can still open the index: {0}",                                                                  \
    "今天（UTC 午夜前）针对该患者或您本人的急诊开启次数已用完；其他医院的医生仍可打开该患者的目录：{0}")                                                                                                                                    \
  X(slot_not_had, "no hospital provided the patient's emergency key; try again in a moment: {0}",                                                                                                                                           \
    "没有医院提供患者的应急钥匙，请稍后重试：{0}")
