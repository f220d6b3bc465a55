// Holds what is said to a hospital's clerks and operators (phrases.h).
#pragma once

// What is said of a hospital's folder, its doctors and their PINs, its node, and its backups.
#define CADUCEUS_HOSPITAL_PHRASES(X)                                                                                                                                                     \
  /* A doctor's PIN. */                                                                                                                                                                  \
  X(new_pin, "a PIN for emergencies, at least 6 characters: ", "请设定急诊 PIN，至少 6 个字符：")                                                                                        \
  X(your_pin, "your PIN for emergencies: ", "您的急诊 PIN：")                                                                                                                            \
  X(the_pin, "the key of your PIN", "PIN 的密钥")                                                                                                                                        \
  X(pin_confirms, "your PIN confirms emergencies", "急诊须用 PIN 确认")                                                                                                                  \
  X(pin_too_short, "a PIN must have at least {0} characters", "PIN 至少 {0} 个字符")                                                                                                     \
  X(no_pin, "a PIN is required for emergency access: {0}; or give it with --pin-file",                                                                                                   \
    "没有用于确认急诊的 PIN：{0}；也可用 --pin-file 提供")                                                                                                                               \
  X(wrong_pin, "this is not the PIN that you chose", "PIN 不正确")                                                                                                                       \
  X(choose_pin, "{0}. Choose a PIN: run caduceus doctor pin", "{0}。请设定 PIN：运行 caduceus doctor pin")                                                                               \
  X(reset_pin, "{0}: caduceus hospital reset-pin --doctor {1}", "{0}：请医院管理员运行 caduceus hospital reset-pin --doctor {1}")                                                        \
  X(pin_is_wanted, "a PIN confirms emergencies", "急诊须用 PIN 确认")                                                                                                                    \
  X(may_choose_pin, "{0} may choose a new PIN: caduceus doctor pin", "{0} 现在可以重新设定 PIN：caduceus doctor pin")                                                                    \
  /* The hospital's folder. */                                                                                                                                                           \
  X(no_hospital_node, "{0} is not set up as a hospital node yet: run caduceus hospital init --dir {0} first",                                                                            \
    "{0} 中还没有医院的节点：请先运行 caduceus hospital init --dir {0}")                                                                                                                 \
  X(no_hospital_json, "{0} is not of the form {1}, from 1 to 3600 seconds: correct it, or remove it and run caduceus hospital init again",                                               \
    "{0} 的格式应为 {1}，秒数为 1 至 3600：请更正，或将其删除后重新运行 caduceus hospital init")                                                                                         \
  X(no_bucket, "--blobs takes s3://BUCKET, not \"{0}\"", "--blobs 须为 s3://BUCKET，而不是“{0}”")                                                                                        \
  X(bucket_needs, "--blobs needs --s3-endpoint and --s3-credentials", "--blobs 还需要 --s3-endpoint 和 --s3-credentials")                                                                \
  /* Its doctors. */                                                                                                                                                                     \
  X(no_doctors, "the hospital has issued no licences yet: caduceus hospital hire", "医院尚未签发工作证：caduceus hospital hire")                                                         \
  X(licence_until, "licence until {0}", "工作证有效期至 {0}")                                                                                                                            \
  X(licence_ended, "licence ended {0}", "工作证已于 {0} 到期")                                                                                                                           \
  X(revoked_until, "revoked until {0}", "已撤销，至 {0}")                                                                                                                                \
  X(valid_until, "valid until", "有效期至")                                                                                                                                              \
  X(hand_over_licence, "Hand {1} over to {0}, who runs caduceus doctor init with it.",                                                                                                   \
    "请将 {1} 交给 {0}，由其用于运行 caduceus doctor init。")                                                                                                                            \
  X(which_device,                                                                                                                                                                        \
    "{0} has licences for these computers: {1}. Choose one with --device: an existing number renews that licence, and a new number adds a computer",                                     \
    "{0} 的以下电脑已有工作证：{1}。请用 --device 指明用于哪台：相同编号为续期，其他编号用于另一台电脑")                                                                                 \
  X(odd_licence, "{0} was skipped: it is not a licence issued by this hospital", "已略过 {0}：它不是本院的工作证")                                                                       \
  X(no_such_doctor, "this hospital has issued no licence to a doctor named {0}: caduceus hospital doctors lists them",                                                                   \
    "本院没有为医生 {0} 签发过工作证：可用 caduceus hospital doctors 查看")                                                                                                              \
  X(same_named_doctors, "{0} was enrolled more than once: specify {1}", "{0} 注册过不止一次：请写明 {1}")                                                                                \
  X(one_or_other, " or ", " 或 ")                                                                                                                                                        \
  X(whose_licence, "whose licence? Give --doctor NAME", "谁的工作证？请给出 --doctor 名称")                                                                                              \
  X(licence_of_another, "the licence belongs to {0}, not to {1}", "该工作证属于 {0}，而非 {1}")                                                                                          \
  X(licence_ends_later,                                                                                                                                                                  \
    "this licence ends {0}, but {1} has another that ends {2}: leave --licence out, so that the revocation lasts until the last one ends",                                               \
    "此工作证于 {0} 到期，而 {1} 的另一张于 {2} 到期：请去掉 --licence，使撤销持续到最后一张到期")                                                                                       \
  X(unreadable_revocation, "an invalid revocation list entry on SUP", "SUP 上的条目不属于撤销名单")                                                                                      \
  X(is_revoked, "{0} can no longer read patients' records, at any hospital, until {1}.", "{0} 在 {1} 之前不能再在任何医院查看病历。")                                                    \
  X(reinstate_first, "{0} is on the revocation list: reinstate the doctor before you renew the licence",                                                                                 \
    "{0} 在撤销名单上：请先恢复其工作，再为工作证续期")                                                                                                                                  \
  X(licence_is_longer, "the licence of {0} is already valid until {1}: to extend it, give more --days",                                                                                  \
    "{0} 的工作证有效期已至 {1}：如需延长，请增大 --days")                                                                                                                               \
  X(licence_renewed, "The licence of {0} is renewed until {1}. The doctor's agent collects it with its next sync.",                                                                      \
    "{0} 的工作证已续期至 {1}。医生的程序会在下次同步时自动领取。")                                                                                                                      \
  X(protocol_level, "protocol level", "协议级别")                                                                                                                                        \
  X(level_waits,                                                                                                                                                                         \
    "Level {0} starts when all members run this release and are connected. Until then a restore forgets revocations and erasures made after its backup.",                                \
    "所有成员都升级到本版本并相互连通后，级别 {0} 才会启用。在此之前，从备份恢复会丢失备份之后的撤销和删除操作。")                                                                       \
  X(is_reinstated, "{0} is not on the revocation list, and may work until {1}.", "{0} 不在撤销名单上，工作证有效期至 {1}。")                                                             \
  /* Its node. */                                                                                                                                                                        \
  X(records_here, "records", "病历")                                                                                                                                                     \
  X(newest_backup, "last backup", "上次备份")                                                                                                                                            \
  X(has_contradicted,                                                                                                                                                                    \
    "! {0} signed two proposals in one view of SUP ({1}). Two machines have its keys, or it is dishonest: its operator has to turn the second machine off.",                             \
    "! {0} 在 SUP 的同一轮（{1}）中签署了两个提案。或有两台机器持有其密钥，或其不诚实：其管理员须关闭第二台机器。")                                                                      \
  X(contradictions_unknown, "whether a hospital contradicted itself is unknown: {0}", "无法得知是否有医院自相矛盾：{0}")                                                                 \
  /* Backups. */                                                                                                                                                                         \
  X(backup_is_in, "backup", "备份位于")                                                                                                                                                  \
  X(backup_made_at, "as of", "备份时间")                                                                                                                                                 \
  X(bodies_in_backup, "record bodies among them", "其中病历内容")                                                                                                                        \
  X(new_bodies, "new since the last backup", "其中新增")                                                                                                                                 \
  X(unreadable_bodies, "bodies that cannot be read here", "此处无法读取的病历内容")                                                                                                      \
  X(backup_under_way, "another backup of {0} is under way: wait until it ends", "{0} 正在进行另一次备份：请等其结束")                                                                    \
  X(backup_disk_missing,                                                                                                                                                                 \
    "cannot create a backup in {0}: its backups are on the disk of {1}, which is not mounted now. Mount it; or, if backups are to be on this disk from now on, remove {2}",              \
    "未备份到 {0}：其备份位于磁盘 {1}，该磁盘目前未挂载。请挂载；若今后要备份到当前磁盘，请删除 {2}")                                                                                    \
  X(backup_in_member,                                                                                                                                                                    \
    "cannot create a backup in {0}: {1} is a member's data directory. Give --out a separate folder, preferably on another machine's disk",                                               \
    "未备份到 {0}：{1} 是成员自己的文件夹。请用 --out 给出单独的文件夹，最好在另一台机器的磁盘上")                                                                                       \
  X(erased_meanwhile, "records were erased during each of {0} attempts: try again", "{0} 次尝试期间都有病历被删除：请重试")                                                              \
  X(no_checkpoint, "the node could not copy its tables: {0}", "节点无法复制其数据：{0}")                                                                                                 \
  X(cannot_list, "cannot list {0}: {1}", "无法列出 {0}：{1}")                                                                                                                            \
  X(name_not_backed_up, "cannot back up {0}: its name may contain only A-Z a-z 0-9 . - _. Rename it, or move it elsewhere",                                                              \
    "无法备份 {0}：名称只能含 A-Z a-z 0-9 . - _。请重命名，或移到别处")                                                                                                                  \
  X(backup_lacks_bodies,                                                                                                                                                                 \
    "the backup was created without {0} record bodies that cannot be read, starting with {1}: check this disk, and copy them back from an older backup, where they have the same names", \
    "备份已完成，但有 {0} 份病历内容在此处无法读取，首先是 {1}：请检查磁盘，并从较早的备份中放回（文件名相同）")                                                                         \
  /* Restoring. */                                                                                                                                                                       \
  X(hospital_restored, "restored", "已恢复到")                                                                                                                                           \
  X(no_manifest, "{0} is not a backup manifest: {1}", "{0} 不属于任何备份：{1}")                                                                                                         \
  X(manifest_changed, "{0} was changed since the hospital wrote it", "{0} 在医院写入后被更改过")                                                                                         \
  X(backup_of_another, "{0} is a backup of {1}, not of {2}", "{0} 是 {1} 的备份，而非 {2} 的备份")                                                                                       \
  X(backup_of_two_networks, "the backup's genesis and manifest belong to different networks: use another backup",                                                                        \
    "备份中的创世配置与其清单所载的网络不符：请换用另一份备份")                                                                                                                          \
  X(backup_not_whole, "{0} does not list {1}: the backup is incomplete", "{0} 中没有 {1}：备份不完整")                                                                                   \
  X(damaged_in_backup, "{0} is damaged: its SHA-256 is {1}, not {2} as the backup's manifest says",                                                                                      \
    "{0} 已损坏：其 SHA-256 为 {1}，而备份清单所载为 {2}")                                                                                                                               \
  X(take_another_backup, "{0}. Use another backup", "{0}。请换用另一份备份")                                                                                                             \
  X(go_on_without_bodies, "{0}. Remove it and use another backup, or continue with --without-damaged-bodies",                                                                            \
    "{0}。请将其删除并换用另一份备份，或加上 --without-damaged-bodies 继续")                                                                                                             \
  X(keystore_is_open,                                                                                                                                                                    \
    "{0} can be read by other users: only its passphrase protects the hospital's keys from anyone with access to this disk",                                                             \
    "{0} 可被所有者以外的人读取：能接触此磁盘的人与医院密钥之间只隔着口令")                                                                                                              \
  X(turn_old_off,                                                                                                                                                                        \
    "turn the hospital's old machine off permanently, and confirm with --old-machine-is-off: two nodes with the same keys contradict each other",                                        \
    "请永久关闭医院的旧机器，并用 --old-machine-is-off 声明：持有相同密钥的两个节点会自相矛盾")                                                                                          \
  X(folder_not_empty, "{0} is not empty: give another --dir", "{0} 不是空文件夹：请用 --dir 另选")                                                                                       \
  X(clock_before_backup,                                                                                                                                                                 \
    "this machine's clock is behind the backup's time: correct it first, because the waiting periods after a restore depend on it",                                                      \
    "本机时钟早于备份时间：请先校准，等待时间以此为准")

// What is said at a hospital's desk: records, patients, disputes, the access log, re-admission, invitations, and
// what needs attention.
#define CADUCEUS_DESK_PHRASES(X)                                                                                                                                                       \
  X(desk_passphrase, "the passphrase of the hospital's keys: ", "医院密钥的口令：")                                                                                                    \
  X(desk_words_size, "{0} takes {1} to {2} bytes, not {3}", "{0} 的长度须为 {1} 至 {2} 字节，而不是 {3}")                                                                              \
  X(desk_odd_list, "the node returned an empty page but reports more results: is it the same release as this program?",                                                                \
    "节点没有列出任何内容，却表示还有更多：它与本程序是同一版本吗？")                                                                                                                  \
  /* Records and patients. */                                                                                                                                                          \
  X(desk_no_records, "no records: there are none yet, or none matches your search", "没有病历：尚无病历，或没有符合条件的病历")                                                        \
  X(desk_erased, "(erased)", "（已删除）")                                                                                                                                             \
  X(desk_of_patient, "of {0}", "患者 {0}")                                                                                                                                             \
  X(desk_patients_records, "{0} records, the newest from {1}", "{0} 份病历，最近一份为 {1}")                                                                                           \
  X(desk_none_yet, "no records yet", "尚无病历")                                                                                                                                       \
  X(desk_no_patients, "no patient has records or a name here yet", "本院还没有任何患者的病历或姓名")                                                                                   \
  X(desk_bad_day, "\"{0}\" is not a date: write 2026-12-01", "“{0}”不是日期：请写成 2026-12-01")                                                                                       \
  X(desk_bad_record, "\"{0}\" is neither a record number, like 1.24, nor the beginning of an htxM",                                                                                    \
    "“{0}”既不是病历编号（如 1.24），也不是 htxM 的开头")                                                                                                                              \
  X(desk_whose_record, "record {0} of which patient? Specify one with --patient", "病历 {0} 属于哪位患者？请用 --patient 指明")                                                        \
  X(desk_no_record, "{0} does not match exactly one record: look it up with caduceus hospital records",                                                                                \
    "没有病历或有多份病历符合 {0}：请用 caduceus hospital records 查找")                                                                                                               \
  X(erased_at, "erased at", "删除时间")                                                                                                                                                \
  X(erased_because, "reason", "原因")                                                                                                                                                  \
  X(erased_for_good,                                                                                                                                                                   \
    "The record's key is destroyed: the hospital cannot give it out any more. The patient gets a receipt, and keeps any copy of their own.",                                           \
    "病历的密钥已销毁，医院无法再提供该病历。患者会收到回执，其本人已有的副本仍会保留。")                                                                                              \
  /* The access log. */                                                                                                                                                                \
  X(desk_no_log, "no records have been accessed yet", "尚未向任何人提供过病历")                                                                                                        \
  X(desk_with_consent, "{0} read {2} of {1}, with consent, for: {3}", "{0} 经患者 {1} 同意查看了病历 {2}，用途：{3}")                                                                  \
  X(desk_opened, "{0} asked to open the emergency index of {1}", "{0} 在急诊中请求打开患者 {1} 的急诊目录")                                                                            \
  X(desk_read, "{0} read {2} of {1} in an emergency", "{0} 在急诊中查看了患者 {1} 的病历 {2}")                                                                                         \
  X(desk_handed_over, "{1} of {0} was read for a hand-over to another hospital", "患者 {0} 的病历 {1} 因移交其他医院而被读取")                                                         \
  X(desk_sent_to_patient, "{1} was sent to its patient, {0}", "病历 {1} 已发送给患者本人 {0}")                                                                                         \
  X(log_has_gaps, "every logged access was authorised, but the entries for these periods were lost in a restore: {0}",                                                                 \
    "日志中的每次查看都有依据，但以下时段的查看记录因恢复备份而丢失：{0}")                                                                                                             \
  X(erasure_unconfirmed,                                                                                                                                                               \
    "the record may already be erased here, but the other hospitals have not confirmed that: repeat this when they are back (sup_behind)",                                             \
    "该病历在本院可能已被删除，但其他医院尚未确认：请在恢复联系后重试 (sup_behind)")                                                                                                   \
  X(given_to_successor, "read for a hand-over", "因移交而读取")                                                                                                                        \
  X(desk_read_some, "{0} read records of {1} in an emergency", "{0} 在急诊中查看了患者 {1} 的病历")                                                                                    \
  X(audited_so_far, "{0} of {1} entries verified", "已核对 {0} 条，共 {1} 条")                                                                                                         \
  X(entry_does_not_hold, "entry {0} of the audit log is invalid: {1}", "访问日志第 {0} 条无效：{1}")                                                                                   \
  X(entry_is_missing, "an entry before it is missing, or was changed", "其前有条目缺失或被更改")                                                                                       \
  X(entry_is_repeated, "its request already appears in entry {0}", "其请求已见于第 {0} 条")                                                                                            \
  X(grant_of_others, "the grant is another patient's, or for another hospital", "授权属于另一名患者，或针对另一家医院")                                                                \
  X(grant_not_for_this, "the grant was not in force, or does not name these records", "授权当时无效，或不包含这些病历")                                                                \
  X(right_overused, "it was used more often than allowed", "使用次数超过许可")                                                                                                         \
  X(request_of_others, "the request is for another patient, or for another hospital", "请求涉及另一名患者，或另一家医院")                                                              \
  X(request_not_on_sup, "SUP has no such emergency request: {0}", "SUP 上没有此急诊请求：{0}")                                                                                         \
  X(request_differs, "this emergency request differs from the one on SUP: {0}", "此急诊请求与 SUP 上的内容不符：{0}")                                                                  \
  X(unreadable_evidence, "an invalid evidence entry on SUP", "SUP 上的记录不是证据")                                                                                                   \
  /* Disputes. */                                                                                                                                                                      \
  X(desk_no_disputes, "there are no disputes", "没有患者提出争议")                                                                                                                     \
  X(desk_dispute, "dispute {0}", "争议 {0}")                                                                                                                                           \
  X(desk_dispute_unknown, "emergency request {0}", "急诊请求 {0}")                                                                                                                     \
  X(desk_dispute_records, "records: {0}", "病历：{0}")                                                                                                                                 \
  X(desk_dispute_words, "the patient says: {0}", "患者说：{0}")                                                                                                                        \
  X(desk_dispute_answered, "answered", "已答复")                                                                                                                                       \
  X(desk_dispute_open, "not answered yet: caduceus hospital answer --dispute {0} --words \"…\"",                                                                                       \
    "尚未答复：caduceus hospital answer --dispute {0} --words \"…\"")                                                                                                                  \
  X(desk_no_dispute, "\"{0}\" does not match exactly one dispute: caduceus hospital disputes lists them",                                                                              \
    "没有争议或有多项争议以“{0}”开头：请用 caduceus hospital disputes 查看")                                                                                                           \
  X(desk_answer_taken, "The patient gets your answer, and SUP has its hash.", "患者将收到您的答复，其哈希值已记入 SUP。")                                                              \
  X(desk_answer_stands, "This dispute has already been answered, and the patient has that answer. Nothing was changed.",                                                               \
    "此争议此前已答复，以第一次答复为准，患者已收到。本次未作任何更改。")                                                                                                              \
  /* A patient who comes again. */                                                                                                                                                     \
  X(desk_bad_patient, "\"{0}\" is not a patient's name: copy the full name from the card", "“{0}”不是患者编号：请使用就诊卡上的完整编号")                                              \
  X(desk_several_patients, "\"{0}\" does not match exactly one patient: give more of the name",                                                                                        \
    "本院没有患者或有多位患者符合“{0}”：请提供更完整的编号")                                                                                                                           \
  X(desk_readmitted, "{0} is re-admitted. Within 7 days the patient runs, on their own computer:",                                                                                     \
    "患者 {0} 已重新登记。请患者在 7 天内在自己的电脑上运行：")                                                                                                                        \
  X(desk_then, "Then all their records here are sent to them again, and their grants for these end.",                                                                                  \
    "之后本院会向该患者重新发送其全部病历，此前的授权随之失效。")                                                                                                                      \
  /* Invitations. */                                                                                                                                                                   \
  X(desk_no_authority, "where is the enrolment authority? Give its address with --authority", "注册机构在哪里？请用 --authority 指定地址")                                             \
  X(desk_doctors_name, "a doctor needs a --name; a patient's is generated at random", "医生须用 --name 指定名称；患者编号随机生成")                                                    \
  X(desk_invited, "{0} may enrol until {1}. Hand over {2} securely: it works once.",                                                                                                   \
    "{0} 可在 {1} 之前注册。请安全地转交 {2}：仅可使用一次。")                                                                                                                         \
  /* What needs attention. */                                                                                                                                                          \
  X(warn_another,                                                                                                                                                                      \
    "ALARM: another machine is voting in this hospital's name. Turn that machine off permanently: two of them contradict each other.",                                                 \
    "警报：另一台机器正以本院名义投票。请将其永久关闭：两台机器会自相矛盾。")                                                                                                          \
  X(warn_clock,                                                                                                                                                                        \
    "This machine's clock is {0} s behind that of the other hospitals: set it. If it is right and SUP's time ran ahead, run this at each hospital: caduceus hospital accept-clock",    \
    "本机时钟比其他医院慢 {0} 秒：请校准。如果本机时间正确而 SUP 时间超前，请在每家医院运行 caduceus hospital accept-clock")                                                           \
  X(warn_silence,                                                                                                                                                                      \
    "The hospitals have not reached consensus for {0} minutes, and cannot release records until they do. Check this machine's clock, and then its connection to the other hospitals.", \
    "各医院已有 {0} 分钟未能达成一致，其间都不提供病历。请先检查本机时钟是否正确，再检查与其他医院的网络连接。")                                                                       \
  X(warn_disk, "Only {0} GiB are free on the hospital's disk: free up space. With less than 1 GiB it accepts no more records.",                                                        \
    "医院的磁盘仅剩 {0} GiB：请腾出空间。不足 1 GiB 时将不再接收病历。")                                                                                                               \
  X(warn_not_started,                                                                                                                                                                  \
    "This folder was restored, and its node has not started since. Another node answers at {0}, and these figures come from that node.",                                               \
    "此文件夹由备份恢复，其节点尚未启动。在 {0} 应答的是另一节点，以下数据均为该节点所有。")                                                                                           \
  X(warn_restored,                                                                                                                                                                     \
    "The hospital was restored from a backup, and rejoins at {0}. New records are queued until then. If other hospitals were restored, too, check again in a minute.",                 \
    "医院由备份恢复，将于 {0} 起重新参与。其间医生所写的病历会等待发布。如果还有其他医院同时恢复，请一分钟后再查看此处。")                                                             \
  X(warn_no_backup,                                                                                                                                                                    \
    "No backup was made yet: records that only this hospital has would be lost with its disk. Run caduceus hospital backup, onto another disk.",                                       \
    "尚未备份：若磁盘损坏，只存于本院的病历将会丢失。请运行 caduceus hospital backup，备份到另一块磁盘。")                                                                             \
  X(warn_old_backup,                                                                                                                                                                   \
    "The last backup is from {0}, in {1}. Run caduceus hospital backup again, and check why it does not run automatically.",                                                           \
    "上次备份的时间为 {0}，位于 {1}。请再次运行 caduceus hospital backup，并检查为何没有自动备份。")                                                                                   \
  X(warn_licences, "Licences end soon: {0}. Renew them under Doctors in the admin console, or with caduceus hospital renew.",                                                          \
    "以下工作证即将到期：{0}。请在管理页面的“医生”中续期，或使用 caduceus hospital renew。")

// What is said about members that join, leave or change their keys.
#define CADUCEUS_MEMBER_PHRASES(X)                                                                                                                                                                                      \
  /* Who belongs to the consortium. */                                                                                                                                                                                  \
  X(seat_epoch, "epoch of the committee", "委员会任期")                                                                                                                                                                 \
  X(seat_members, "members", "成员")                                                                                                                                                                                    \
  X(seat_version, "version of {0}", "{0} 的版本")                                                                                                                                                                       \
  X(seat_version_unknown, "unknown: its node does not answer", "未知：其节点无响应")                                                                                                                                    \
  X(seat_quorum, "members in a quorum", "作出决定所需的成员数")                                                                                                                                                         \
  X(seat_rotates, "its key rotates on", "密钥轮换时间")                                                                                                                                                                 \
  X(seat_approvals, "the members' approvals", "各成员的同意记录")                                                                                                                                                       \
  X(seat_application, "the application", "申请")                                                                                                                                                                        \
  X(seat_fingerprint, "its fingerprint", "申请的指纹")                                                                                                                                                                  \
  X(seat_joined, "{0} has joined.", "{0} 已加入。")                                                                                                                                                                     \
  X(seat_rotated, "{0} has rotated its key.", "{0} 已轮换密钥。")                                                                                                                                                       \
  X(seat_left, "{0} has closed; {1} keeps its records.", "{0} 已停止运营，其病历由 {1} 保管。")                                                                                                                         \
  X(seat_expelled, "{0} is expelled.", "{0} 已被除名。")                                                                                                                                                                \
  X(seat_join_stands, "{0} has applied. Approved so far by {1}; {2} approvals are needed.",                                                                                                                             \
    "{0} 已提出申请。目前同意的有 {1}；共需 {2} 个成员同意。")                                                                                                                                                          \
  X(seat_expulsion_stands, "{0} is to be expelled. Approved so far by {1}; {2} approvals are needed.",                                                                                                                  \
    "拟将 {0} 除名。目前同意的有 {1}；共需 {2} 个成员同意。")                                                                                                                                                           \
  X(seat_waits_for_node, "{0} is approved, and joins as soon as its node runs and has caught up with both chains.",                                                                                                     \
    "{0} 已获同意，其节点运行并追上两条链后即加入。")                                                                                                                                                                   \
  X(seat_gets_keys, "{0} is approved to receive its keys: its operator can continue with caduceus enrol.",                                                                                                              \
    "{0} 已获准领取密钥：请其管理员再次运行 caduceus enrol。")                                                                                                                                                          \
  X(seat_withdrawn, "This hospital's approval concerning {0} is withdrawn.", "本院已撤回关于 {0} 的同意。")                                                                                                             \
  X(seat_none, "this hospital is not a voting member of the consortium yet: see caduceus hospital apply",                                                                                                               \
    "本院尚不是联盟成员：见 caduceus hospital apply")                                                                                                                                                                   \
  X(seat_gone, "this hospital has left the consortium, or was expelled: it can come back only under another name",                                                                                                      \
    "本院已退出联盟或被除名：只能以另一个名称重新加入")                                                                                                                                                                 \
  X(seat_has_one, "this hospital is already a voting member and has its consensus key: there is nothing to apply for",                                                                                                  \
    "本院已是成员并持有相应密钥：无需申请")                                                                                                                                                                             \
  X(seat_key_lacks,                                                                                                                                                                                                     \
    "this hospital lacks its consensus key and cannot vote: was it restored from a backup made before a key rotation? The others can replace the key: caduceus hospital apply",                                         \
    "本院缺少其席位的密钥，无法投票：是否从轮换之前的备份恢复？其他成员可为本院更换密钥：caduceus hospital apply")                                                                                                      \
  X(seat_applied,                                                                                                                                                                                                       \
    "Give the file to a member, and start this hospital's node. Read the fingerprint out to the operators of {0} members: each approves with caduceus hospital admit.",                                                 \
    "请把此文件交给任一成员，并启动本院节点。向 {0} 个成员的管理员念出指纹：各方用 caduceus hospital admit 表示同意。")                                                                                                 \
  X(seat_admit_whom, "specify the hospital to admit, with --application or --hospital",                                                                                                                                 \
    "请用 --application 或 --hospital 指明要接纳的医院")                                                                                                                                                                \
  X(seat_wants_fingerprint,                                                                                                                                                                                             \
    "ask the newcomer's operator for the fingerprint of the application, by phone, and give it with --fingerprint",                                                                                                     \
    "请通过电话向申请方管理员索取申请的指纹，并用 --fingerprint 给出")                                                                                                                                                  \
  X(seat_other_fingerprint,                                                                                                                                                                                             \
    "the fingerprint does not match the application: check it again. If it still differs, the application has been altered and you must not approve it",                                                                \
    "申请的指纹与此不符：请再核对一次；若仍不符，说明申请被人改动过，切勿同意")                                                                                                                                         \
  X(seat_no_application, "there is no application from {0}: the first member that approves gives its file with --application",                                                                                          \
    "没有 {0} 的申请：第一个表示同意的成员须用 --application 给出申请文件")                                                                                                                                             \
  X(seat_not_ours, "this hospital has not approved that", "本院并未对此表示同意")                                                                                                                                       \
  X(seat_bad_day, "\"{0}\" is not a future date: write it as 2027-01-31", "“{0}”不是将来的日期：请写成 2027-01-31 这样的形式")                                                                                          \
  X(seat_planned, "The node rotates the key at {0}, or as soon after as it runs. Backups from now on have the new key.",                                                                                                \
    "节点将在 {0} 轮换密钥；若届时未运行，则在其后运行时轮换。此后的备份均包含新密钥。")                                                                                                                                \
  X(seat_called_off, "No rotation is planned.", "没有计划中的密钥轮换。")                                                                                                                                               \
  X(seat_rotating, "The node is rotating the key…", "节点正在轮换密钥…")                                                                                                                                                \
  X(seat_has_rotated,                                                                                                                                                                                                   \
    "The hospital now votes with its new key, and the old one is no longer valid. Make a backup now: older ones lack the new key.",                                                                                     \
    "本院已改用新密钥投票，旧密钥不再有效。请立即备份：此前的备份不含新密钥。")                                                                                                                                         \
  X(seat_node_silent,                                                                                                                                                                                                   \
    "nothing has changed within a minute: is the hospital's node running and in sync? caduceus hospital members shows when it is done",                                                                                 \
    "一分钟内没有变化：本院节点是否在运行并已同步？完成后可用 caduceus hospital members 查看")                                                                                                                          \
  /* A hospital closes. */                                                                                                                                                                                              \
  X(closing_refused, "the hospital cannot leave", "本院无法退出")                                                                                                                                                       \
  X(closing_not_oneself, "name a member other than this hospital", "请指定本院以外的成员")                                                                                                                              \
  X(closing_for_good,                                                                                                                                                                                                   \
    "this hands all records over to {0}, ends all licences of the hospital's doctors, and cannot be undone: confirm with --for-good",                                                                                   \
    "此操作会把全部病历移交给 {0}，终止本院所有医生的执照，且不可撤销：请加上 --for-good")                                                                                                                              \
  X(closing_too_few_up, "fewer than {0} other members are connected: SUP would stop without this hospital. Wait until they are back",                                                                                   \
    "已连接的其他成员不足 {0} 个：本院退出后 SUP 将会停止。请等它们恢复")                                                                                                                                               \
  X(closing_agreed, "This hospital will keep the records of {0}. Its operator can now run: caduceus hospital close --successor {1}",                                                                                    \
    "本院将保管 {0} 的病历。请对方管理员继续执行：caduceus hospital close --successor {1}")                                                                                                                             \
  X(closing_so_far, "{0} records handed over…", "已移交 {0} 份病历…")                                                                                                                                                   \
  X(closing_waits, "Waiting for MED to include the last {0} records…", "正在等待最后 {0} 份病历上链…")                                                                                                                  \
  X(closing_not_on_med, "MED has not included the last records within an hour: check that a miner is running, and run this command again",                                                                              \
    "一小时内最后的病历仍未上链：请确认有人在挖矿，然后重新执行本命令")                                                                                                                                                 \
  X(closing_done,                                                                                                                                                                                                       \
    "The hospital has left. {0} keeps its {1} records, and tells its {2} patients. Make a last backup, for the audit log, and then stop the node.",                                                                     \
    "本院已退出。{0} 保管本院的 {1} 份病历，并通知 {2} 名患者。请做最后一次备份以保存访问日志，然后停止节点。")                                                                                                         \
  X(warns_hospital_gone,                                                                                                                                                                                                \
    "{0} is no longer a member of the consortium, so your licence has ended: ask the hospital where you work now for an invitation",                                                                                    \
    "{0} 已不再是联盟成员，您的执照随之终止：请向现在任职的医院索取邀请码")                                                                                                                                             \
  /* A patient replaces her keys. */                                                                                                                                                                                    \
  X(replace_needs_new,                                                                                                                                                                                                  \
    "the old and new wallets have the same identity, or belong to different networks: first create a new wallet with an invitation from any hospital",                                                                  \
    "新旧钱包属于同一身份，或不在同一网络：请先凭任一医院的邀请码建立新钱包")                                                                                                                                           \
  X(replace_nothing, "No hospital knows the old keys, so there is nothing to move. Continue with this new wallet.",                                                                                                     \
    "没有医院登记过旧密钥，因此没有需要转移的内容。请继续使用这个新钱包。")                                                                                                                                             \
  X(replace_done,                                                                                                                                                                                                       \
    "Your records at {0} belong to your new keys now, and all grants made with the old keys have ended. Give your doctors your new card, and enrol your biometrics again. Your earlier access history remains in {1}.", \
    "您在 {0} 的病历已归入新密钥，凭旧密钥作出的授权已全部失效。请把新的就诊卡交给您的医生，并重新登记生物特征。此前的访问记录仍可在 {1} 中查看。")                                                                     \
  X(replace_waits, "the old keys are still valid at {0}: run this command again, or go to the front desk there",                                                                                                        \
    "旧密钥在 {0} 仍然有效：请重新执行本命令，或前往该院服务台")

// What is said about the master secrets that hospitals hold together.
#define CADUCEUS_CUSTODY_PHRASES(X)                                                                                                                    \
  /* Who holds them. */                                                                                                                                \
  X(shares_holders, "hospitals that hold shares", "持有份额的医院")                                                                                    \
  X(shares_threshold, "hospitals required", "所需医院数")                                                                                              \
  X(shares_round, "share distribution round", "分发轮次")                                                                                              \
  X(shares_held, "Any {0} of these {1} hospitals together can issue keys and unlock emergency indexes. Fewer can do neither.",                         \
    "这 {1} 家医院中任意 {0} 家合作即可签发密钥、开启紧急索引；少于此数则都做不到。")                                                                  \
  X(shares_with_authority, "The authority still holds the master secrets alone: see caduceus pkg hand-over.",                                          \
    "主密钥仍由注册机构单独持有：见 caduceus pkg hand-over。")                                                                                         \
  X(shares_lacking, "Without a share: {0}. A member gets one automatically, a few minutes after its node starts.",                                     \
    "没有份额：{0}。成员的节点运行几分钟后即会自动获得份额。")                                                                                         \
  X(shares_dealing, "Shares are being distributed. This step waits for all hospitals until {0}.",                                                      \
    "正在分发份额。当前步骤最迟等待各医院至 {0}。")                                                                                                    \
  /* The authority hands over. */                                                                                                                      \
  X(hand_over_looks, "looking up the accounts of everyone the authority has enrolled", "正在查询注册机构注册过的所有人的账户")                         \
  X(hand_over_keys, "1 of 4: waiting for the hospitals' keys, until {0} at the latest",                                                                \
    "第 1 步（共 4 步）：等待各医院的密钥，最迟至 {0}")                                                                                                \
  X(hand_over_deals, "2 of 4: distributing shares, until {0} at the latest", "第 2 步（共 4 步）：分发份额，最迟至 {0}")                               \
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
    "this authority serves another network too, where nobody could enrol any more. If you intend that, add --anyway",                                  \
    "该注册机构还服务于另一个网络，移交后该网络将无法再注册。如确认无误，请加上 --anyway")                                                             \
  X(hand_over_serves, "caduceus pkg serve or pkg hand-over is running in {0}: stop it first",                                                          \
    "{0} 中正在运行 caduceus pkg serve 或 pkg hand-over：请先停止它")                                                                                  \
  X(hand_over_unfinished, "the authority in {0} has begun to hand its secrets over: run caduceus pkg hand-over again to continue",                     \
    "{0} 中的注册机构已开始移交主密钥：请再次运行 caduceus pkg hand-over 以继续")                                                                      \
  X(hand_over_is_done, "the authority in {0} has handed its secrets over. Hospitals enrol newcomers now: see caduceus hospital invite",                \
    "{0} 中的注册机构已移交主密钥。现在由医院为新人注册：见 caduceus hospital invite")
