// Holds what is said to doctors (phrases.h).
#pragma once

// What only a doctor's commands say.
#define CADUCEUS_DOCTOR_PHRASES(X)                                                                                                                                                                   \
  /* What doctors see beside that. */                                                                                                                                                                \
  X(doctor, "doctor", "医生")                                                                                                                                                                        \
  X(device, "device", "设备")                                                                                                                                                                        \
  X(licence_expires, "the licence expires", "工作证到期")                                                                                                                                            \
  X(patients_met, "patients met", "已认识的患者")                                                                                                                                                    \
  X(unanswered_questions, "requests without an answer", "尚无答复的请求")                                                                                                                            \
  X(emergencies, "emergencies", "急诊")                                                                                                                                                              \
  X(deliveries_waiting, "deliveries that the hospital has not accepted yet", "医院尚未接收的病历批次")                                                                                               \
  X(asked, "asked", "已发出请求")                                                                                                                                                                    \
  X(patient, "patient", "患者")                                                                                                                                                                      \
  X(same_answer, "the same response as before, already decrypted", "与之前相同的答复，已经打开过")                                                                                                   \
  X(grant_line, "{0} let you read records at {1}, for {2}: {3}", "{0} 允许您阅读在 {1} 的病历，用途：{2}。{3}")                                                                                      \
  X(case_line, "emergency access {0}", "急诊 {0}")                                                                                                                                                   \
  X(letter_refused, "a message was rejected: {0}", "一条消息被拒绝：{0}")                                                                                                                            \
  X(grant_in_force, "in force until {0}, {1} of {2} uses left", "有效至 {0}，还可用 {1} 次（共 {2} 次）")                                                                                            \
  X(grant_not_yet, "in force from {0} until {1}", "自 {0} 起生效，至 {1}")                                                                                                                           \
  X(grant_expired, "ended {0}", "已于 {0} 到期")                                                                                                                                                     \
  X(grant_used_up, "used up", "次数已用完")                                                                                                                                                          \
  X(grant_revoked, "revoked by the patient", "患者已撤销")                                                                                                                                           \
  X(denied_line, "denied by the patient: {0}, for records at {1}, for {2}, asked {3}",                                                                                                               \
    "患者已拒绝：{0}，医院 {1}，用途 {2}，请求时间 {3}")                                                                                                                                             \
  X(granted_line, "granted by the patient: {0}, for records at {1}, for {2}, asked {3}",                                                                                                             \
    "患者已同意：{0}，医院 {1}，用途 {2}，请求时间 {3}")                                                                                                                                             \
  X(waiting_line, "no answer yet: {0}, for records at {1}, for {2}, asked {3}", "尚无答复：{0}，医院 {1}，用途 {2}，请求时间 {3}")                                                                   \
  X(list_as_of, "your hospital does not answer, so this list is as of {0}; later answers are missing ({1})",                                                                                         \
    "您的医院没有应答，以下内容截至 {0}，此后的答复未包括在内（{1}）")                                                                                                                               \
  X(unknown_time, "your last sync", "上次同步")                                                                                                                                                      \
  /* What he should do now. */                                                                                                                                                                       \
  X(nothing_is_shown, "no records are shown", "无法显示病历")                                                                                                                                        \
  X(right_has_ended, "{0} can no longer be shown: the consent or emergency access has ended, or the record was erased",                                                                              \
    "{0} 已无法显示：授权或急诊访问已结束，或该病历已被删除")                                                                                                                                        \
  X(rights_not_asked, "{0} could not be asked whether a grant was revoked or a record erased. The agent uses the last known status",                                                                 \
    "未能向 {0} 核实授权是否撤销、病历是否删除，暂以上次得知的情况为准")                                                                                                                             \
  X(licence_arrived, "your licence was renewed until {0}", "您的工作证已续期至 {0}")                                                                                                                 \
  X(signed_again, "records that had missed the deadline of MED were signed again: {0}", "已为错过 MED 期限的 {0} 份病历重新签名")                                                                    \
  X(warns_revoked, "{0} has revoked your licence, so no hospital will release records to you. Contact {0}",                                                                                          \
    "{0} 已通知各医院您不再任职，各医院不会再向您提供病历。请联系 {0}")                                                                                                                              \
  X(warns_licence_ended, "your licence ended {0}: no hospital will release records to you until {1} renews it",                                                                                      \
    "您的工作证已于 {0} 到期：在 {1} 签发新证之前，各医院不会向您提供病历")                                                                                                                          \
  X(warns_licence_ends, "your licence ends {0}: ask {1} for a new one", "您的工作证将于 {0} 到期：请向 {1} 申请新证")                                                                                \
  X(warns_pin, "you have no PIN registered with {0}, which requires one for emergency access: choose one now (caduceus doctor pin)",                                                                 \
    "{0} 没有您的 PIN，因此不会为急诊作保：请立即设定 PIN（caduceus doctor pin）")                                                                                                                   \
  X(warns_deliveries,                                                                                                                                                                                \
    "records that you signed are not in the chart yet (deliveries: {0}). They will be sent with the next sync: do not write them again",                                                             \
    "您签名的病历尚有 {0} 批未写入，将在下次同步时发送：请勿重复写入")                                                                                                                               \
  X(warns_letters, "messages not sent yet: {0}. They will be sent with the next sync", "尚有 {0} 条消息未发送，将在下次同步时发送")                                                                  \
  /* What is told while a patient is asked. */                                                                                                                                                       \
  X(seen_at_next_sync, "The patient sees it when their wallet syncs next. The answer will appear in your list of grants.",                                                                           \
    "患者的钱包下次同步时会看到。答复送达后会显示在授权列表中。")                                                                                                                                    \
  X(seen_after_keys,                                                                                                                                                                                 \
    "Your first request to a patient takes two rounds of messages: they see it once their wallet has synced, then you, then the wallet again.",                                                      \
    "首次向该患者发出请求需要两轮消息往来：患者的钱包同步、您同步、患者再次同步后即可看到。")                                                                                                        \
  X(may_stop_waiting, "Waiting for the answer. Ctrl-C stops waiting but keeps the request: doctor grants shows the answer later.",                                                                   \
    "正在等待答复。按 Ctrl-C 只会停止等待：之后可用 doctor grants 查看答复。")                                                                                                                       \
  X(waits_for_wallet, "the patient's wallet has not synced yet", "患者的钱包尚未同步")                                                                                                               \
  X(waits_for_answer, "the patient's wallet has exchanged keys with you: it shows the request when it syncs",                                                                                        \
    "患者的钱包已与您交换密钥：下次同步时会显示请求")                                                                                                                                                \
  X(she_granted, "The patient said yes. Fetching the records.", "患者已同意，正在取回病历。")                                                                                                        \
  X(she_denied, "the patient denied it: {0}", "患者已拒绝：{0}")                                                                                                                                     \
  X(no_answer_yet, "no answer yet: the request stays open, and doctor grants shows the answer when it comes",                                                                                        \
    "尚无答复：请求仍然有效，收到答复后可用 doctor grants 查看")                                                                                                                                     \
  /* What is told about records. */                                                                                                                                                                  \
  X(lies_here_already,                                                                                                                                                                               \
    "These records are already downloaded and unchanged: no hospital was asked, and no use was counted. For a fresh copy: --new",                                                                    \
    "这些病历已在此处且未被更改：没有询问医院，也未计次数。重新取回请用 --new")                                                                                                                      \
  X(arrived_from, "{0}: {1} of {2} records are here", "{0}：已收到 {1} 份，共 {2} 份")                                                                                                               \
  X(not_received, "records not received: {0}{1}", "未收到的病历：{0}{1}")                                                                                                                            \
  X(nothing_verified, "these records are not verified, since no MED node answers: {0}", "没有 MED 节点应答，以下病历未经验证：{0}")                                                                  \
  X(ask_for_it_alone,                                                                                                                                                                                \
    "{0} runs an old release, which refuses the whole request if one record was erased: request this one with --records",                                                                            \
    "{0} 运行旧版本，一份已删除就全部拒绝：请用 --records 单独读取这一份")                                                                                                                           \
  X(grant_of_hospital, "{0} is not covered by this grant, which is for records at {1}", "{0} 不属于该授权：该授权针对 {1} 的病历")                                                                   \
  X(bad_place_of_hospital, "\"{0}\" does not say which hospital: write h2:1.2", "“{0}”没有写明医院：请写 h2:1.2")                                                                                    \
  /* The summary of an emergency. */                                                                                                                                                                 \
  X(read_all_of, "To read all of it: doctor emergency read --case {0} --all --out FOLDER",                                                                                                           \
    "读取全部病历：doctor emergency read --case {0} --all --out 文件夹")                                                                                                                             \
  X(index_is_empty, "the index has no entries", "索引中没有条目")                                                                                                                                    \
  X(no_such_reason, "there is no reason \"{0}\": give a number, or one of these words: {1}",                                                                                                         \
    "没有原因“{0}”：请给出编号，或以下词语之一：{1}")                                                                                                                                                \
  /* What went wrong. */                                                                                                                                                                             \
  X(not_a_doctor, "{0} is not a doctor", "{0} 不是医生")                                                                                                                                             \
  X(no_licence, "{0} has no licence: run caduceus doctor init first", "{0} 中没有工作证：请先运行 caduceus doctor init")                                                                             \
  X(the_card, "the card", "就诊卡")                                                                                                                                                                  \
  X(the_licence, "the licence", "工作证")                                                                                                                                                            \
  X(the_grant, "the grant {0}", "授权 {0}")                                                                                                                                                          \
  X(the_case, "emergency access {0}", "急诊 {0}")                                                                                                                                                    \
  X(the_patient, "the patient {0}", "患者 {0}")                                                                                                                                                      \
  X(the_request, "the request", "请求")                                                                                                                                                              \
  X(answer_of, "the answer of {0}", "{0} 的答复")                                                                                                                                                    \
  X(keyslot_at, "the keyslot at {0}", "{0} 保管的密钥槽")                                                                                                                                            \
  X(nothing_asked, "no records have been requested under this grant yet", "该授权尚未用过")                                                                                                          \
  X(another_answer, "{0} gave a different answer than before", "{0} 给出了与之前不同的答复")                                                                                                         \
  X(letters_wait, "messages will be sent with the next sync: {0}", "消息待下次同步时发送：{0}")                                                                                                      \
  X(text_too_long, "{0} can have at most {1} bytes", "{0} 最多 {1} 字节")                                                                                                                            \
  X(text_empty, "{0} must not be empty", "{0} 不能为空")                                                                                                                                             \
  X(not_received_here, "there is no such file among the records that you fetched: {0}", "已取回的病历中没有此文件：{0}")                                                                             \
  X(too_long_for_page, "{0} is too long to be shown on a page: open it in the folder {1}",                                                                                                           \
    "{0} 过大，无法在页面中显示：请在文件夹 {1} 中打开")                                                                                                                                             \
  X(not_an_import, "{0} was not created by caduceus emr import", "{0} 不是 caduceus emr import 生成的")                                                                                              \
  X(no_records_in, "{0} has no records", "{0} 中没有病历")                                                                                                                                           \
  X(no_such_number, "{0} has {1} records: there is no {2}", "{0} 中有 {1} 份病历：没有第 {2} 份")                                                                                                    \
  X(too_many_records, "at most 4,096 records at once: choose with --only", "一次最多 4,096 份病历：请用 --only 选择")                                                                                \
  X(unreadable, "cannot read {0}: {1}", "无法读取 {0}：{1}")                                                                                                                                         \
  X(file_changed, "cannot read {0}, or it changed meanwhile", "无法读取 {0}，或其间已改变")                                                                                                          \
  X(record_too_long, "{0} is too long: a record must be smaller than 4 GiB", "{0} 太长：一份病历须小于 4 GiB")                                                                                       \
  X(no_signature_now, "cannot sign at the moment", "现在不能签名")                                                                                                                                   \
  X(clock_moved, "a new signing epoch has just begun: try again", "签名时段刚刚更替：请重试")                                                                                                        \
  X(earlier_delivery, "an earlier delivery, of {0} records: {1}", "之前的一批 {0} 份病历：{1}")                                                                                                      \
  X(no_index, "the patient has no index on MED", "该患者在 MED 上没有索引")                                                                                                                          \
  X(no_biometrics, "the patient has enrolled no biometrics", "该患者没有登记生物特征")                                                                                                               \
  X(the_entry, "entry {0} of the index", "索引条目 {0}")                                                                                                                                             \
  X(which_records, "which records? --all, --keyword, or --records h2:1.1", "读取哪些病历？请用 --all、--keyword 或 --records h2:1.1")                                                                \
  X(no_keyword, "no entry has the keyword {0}", "没有条目含关键词 {0}")                                                                                                                              \
  /* Tokens of other programs. */                                                                                                                                                                    \
  X(access_token, "token", "令牌")                                                                                                                                                                   \
  X(token_shown_once, "Enter it in {0} now: it is shown only once. Anyone who has it can act in your name.",                                                                                         \
    "请立即填入 {0}：令牌仅显示这一次。持有者可以您的名义操作。")                                                                                                                                    \
  X(token_for_all, "all patients", "所有患者")                                                                                                                                                       \
  X(token_has_too_many, "a token can cover at most 256 patients: leave out --known for all",                                                                                                         \
    "一个令牌最多用于 256 名患者：如用于所有患者，请去掉 --known")                                                                                                                                   \
  X(token_used, "last used: {0}", "最近使用：{0}")                                                                                                                                                   \
  X(token_not_used, "never", "从未")                                                                                                                                                                 \
  X(token_revoked, "revoked", "已吊销")                                                                                                                                                              \
  X(no_such_token, "there is no token {0}, or several begin like this: caduceus doctor token list shows them",                                                                                       \
    "没有令牌 {0}，或有多个以此开头：可用 caduceus doctor token list 查看")                                                                                                                          \
  /* What other programs are told by FHIR. */                                                                                                                                                        \
  X(fhir_served, "FHIR R4 for other programs", "供其他系统使用的 FHIR R4")                                                                                                                           \
  X(fhir_cannot_listen, "cannot serve FHIR at {0}, port {1}: {2}", "无法在 {0} 端口 {1} 提供 FHIR：{2}")                                                                                             \
  X(fhir_bad_address,                                                                                                                                                                                \
    "--fhir {0} is not a valid address: write a port of this computer, such as 7090, or an address and a port, such as 10.0.0.5:7090",                                                               \
    "--fhir {0} 无效：请写本机端口（如 7090），或地址加端口（如 10.0.0.5:7090）")                                                                                                                    \
  X(fhir_needs_certificate, "{0} is reachable from other computers, so TLS is required: give --fhir-certificate and --fhir-key",                                                                     \
    "{0} 可从其他计算机访问，病历只能经 TLS 传输：请给出 --fhir-certificate 和 --fhir-key")                                                                                                          \
  X(fhir_what_it_is, "The medical records that one doctor may read, and a way to add to them and to ask patients for more",                                                                          \
    "一位医生可以读取的病历，并可添加病历、请求患者授权")                                                                                                                                            \
  X(fhir_how_to_get_token,                                                                                                                                                                           \
    "Send a token with each request: Authorization: Bearer TOKEN. The doctor makes one on the page \"You\" of the web app, or with: caduceus doctor token make --name SYSTEM --may read,write,ask",  \
    "每个请求都须带令牌：Authorization: Bearer 令牌。由医生在其页面“我”中创建，或使用命令：caduceus doctor token make --name 系统名 --may read,write,ask")                                           \
  X(fhir_no_token, "this request has no token, or one that was revoked. The doctor makes one with: caduceus doctor token make",                                                                      \
    "此请求没有令牌，或令牌已吊销。医生可用 caduceus doctor token make 创建")                                                                                                                        \
  X(fhir_no_login, "this server has no login: send the doctor's access token with each request. See metadata for how to get one",                                                                    \
    "此处没有登录页面：每个请求须带医生创建的令牌，获取方式见 metadata")                                                                                                                             \
  X(fhir_may_not_read, "the token of {0} does not allow reading: the doctor can make another one",                                                                                                   \
    "{0} 的令牌不能用于读取：医生可另行创建")                                                                                                                                                        \
  X(fhir_may_not_write, "the token of {0} does not allow writing records: the doctor can make another one",                                                                                          \
    "{0} 的令牌不能用于写入病历：医生可另行创建")                                                                                                                                                    \
  X(fhir_may_not_ask, "the token of {0} does not allow consent requests: the doctor can make another one",                                                                                           \
    "{0} 的令牌不能用于向患者请求授权：医生可另行创建")                                                                                                                                              \
  X(fhir_is_at, "there is nothing at this address: FHIR R4 is served at {0}", "此地址下没有内容：FHIR R4 位于 {0}")                                                                                  \
  X(fhir_only_json, "this server supports only JSON: request application/fhir+json",                                                                                                                 \
    "此处的 FHIR 仅以 JSON 返回：请接受 application/fhir+json")                                                                                                                                      \
  X(fhir_nothing_there, "there is no {0} here, or you may not read it", "此处没有 {0}，或您无权读取")                                                                                                \
  X(fhir_is_file, "this record is a file, not a bundle: read {0}", "此病历是文件而不是 Bundle：请读取 {0}")                                                                                          \
  X(fhir_not_searched, "{0} can only be read by id: search DocumentReference to find records",                                                                                                       \
    "{0} 只能按 id 读取：请用 DocumentReference 查找病历")                                                                                                                                           \
  X(fhir_whose, "a search for {0} needs a patient: add patient=ID", "请指明要查找哪位患者的 {0}：patient=ID")                                                                                        \
  X(fhir_bad_value, "{0} cannot be \"{1}\"", "{0} 的值不能是“{1}”")                                                                                                                                  \
  X(fhir_bad_sort, "{0} can be date or _lastUpdated, with a minus for the newest first, and not \"{1}\"",                                                                                            \
    "{0} 可为 date 或 _lastUpdated，前面加减号表示从新到旧，不能是“{1}”")                                                                                                                            \
  X(fhir_no_modifier, "{0}: this modifier is not supported", "{0}：此处不支持该修饰符")                                                                                                              \
  X(fhir_unknown_parameter, "the search parameter {0} is not supported", "此处不能按 {0} 查找")                                                                                                      \
  X(fhir_ignored_parameter, "the search parameter {0} is not supported, and was ignored", "此处不能按 {0} 查找：结果与不带该参数时相同")                                                             \
  X(fhir_record_missing, "not received: \"{0}\". {1}", "未收到“{0}”。{1}")                                                                                                                           \
  X(fhir_own_not_here, "this doctor wrote it, and it is stored at {0}: without a copy here, reading it needs the patient's consent",                                                                 \
    "这是该医生所写，保存在 {0}：读取时同样需要患者同意")                                                                                                                                            \
  X(fhir_not_given, "{0} has not released it: the patient's consent is used up, or the record is gone",                                                                                              \
    "{0} 未提供此病历：患者授权的次数已用完，或病历已不存在")                                                                                                                                        \
  X(fhir_too_long_to_show, "it is too large to send, and is stored in the file {0}", "病历过大，无法发送，保存在文件 {0} 中")                                                                        \
  X(fhir_ask_for_bytes, "it is too long for JSON: ask for its bytes (Accept: */*)",                                                                                                                  \
    "病历过大，无法以 JSON 返回：请直接请求原始内容（Accept: */*）")                                                                                                                                 \
  X(fhir_ask_her, "This patient has not shared any records yet. To request them: POST a Consent with the status proposed.",                                                                          \
    "该患者尚未提供病历。如需请求授权，请 POST 状态为 proposed 的 Consent。")                                                                                                                        \
  X(fhir_waits_for_her, "waiting for the patient's answer", "正在等待患者答复")                                                                                                                      \
  X(fhir_whose_records,                                                                                                                                                                              \
    "the patient could not be identified. Refer to a Patient on this server, or include that Patient's identifier with the system {0}. The patient's other identifiers are recognised from then on", \
    "这是谁的病历？请引用此处的 Patient，或给出 Patient 中 {0} 系统的标识符。此后可凭您系统中的编号识别")                                                                                            \
  X(fhir_of_several, "these records belong to several patients: send each patient's records separately",                                                                                             \
    "这些病历属于多名患者：请分别发送")                                                                                                                                                              \
  X(fhir_whose_file, "the file's patient is not specified: add the header X-Security-Context: Patient/ID",                                                                                           \
    "这是谁的文件？请用请求头 X-Security-Context: Patient/ID 指明")                                                                                                                                  \
  X(fhir_written, "written", "已写入")                                                                                                                                                               \
  X(fhir_kept, "signed and queued: the hospital is not responding, and will receive it when it is back. Do not send it again",                                                                       \
    "已签名并保存：医院没有响应，恢复后会自动送达。请勿重复发送")                                                                                                                                    \
  X(fhir_no_resource, "the body is not a FHIR resource in UTF-8 JSON", "请求内容不是 UTF-8 编码的 FHIR JSON 资源")                                                                                   \
  X(fhir_other_type, "this is a {0}, and was sent to {1}", "这是 {0}，却发送到了 {1}")                                                                                                               \
  X(fhir_never_changes, "{0} is not supported: a signed record cannot be changed. The doctor corrects or withdraws it in the web app",                                                               \
    "此处不支持 {0}：病历签名后不再更改。医生可在其页面中更正或撤回")                                                                                                                                \
  X(fhir_too_long,                                                                                                                                                                                   \
    "the request is too large: the limit for FHIR is {0} MiB, so send several bundles, for example one per year. The limit for a raw file sent to Binary is {1} MiB",                                \
    "内容过长：FHIR 每次最多 {0} MiB，请分成几个 Bundle 发送，例如按年份。文件可原样发送到 Binary，最多 {1} MiB")                                                                                    \
  X(fhir_whose_consent, "Consent.patient must refer to a Patient on this server",                                                                                                                    \
    "请求哪位患者授权？Consent.patient 须引用此处的 Patient")                                                                                                                                        \
  X(fhir_which_hospital, "which hospital's records? Name it in Consent.organization, by its identifier or display: h2",                                                                              \
    "请求哪家医院的病历？请在 Consent.organization 的 identifier 或 display 中写明：h2")

// What an import says of a file and its resources. The English is that of host/fhir, by which a message is known again
// (client/doctor/emr_import.h). What is more particular stands first.
#define CADUCEUS_IMPORT_PHRASES(X)                                                                                                        \
  /* A file. */                                                                                                                           \
  X(import_cannot, "cannot import {0}: {1}", "无法导入 {0}：{1}")                                                                         \
  X(import_cannot_open, "cannot open {0}: {1}", "无法打开 {0}：{1}")                                                                      \
  X(import_cannot_read, "cannot read {0}", "无法读取 {0}")                                                                                \
  X(import_no_file, "No such file or directory", "没有此文件或文件夹")                                                                    \
  X(import_no_right, "Permission denied", "没有权限")                                                                                     \
  X(import_not_a_file, "it is not a file", "它不是文件")                                                                                  \
  X(import_empty, "it is empty", "文件是空的")                                                                                            \
  X(import_xml, "it is FHIR XML, but only FHIR JSON is supported: export it as JSON (_format=json)",                                      \
    "这是 XML 格式的 FHIR，而这里只读取 JSON 格式：请向提供方索取 JSON（_format=json）")                                                  \
  X(import_long, "a FHIR document above 64 MiB: export it as several smaller files, for example one per year",                            \
    "FHIR 文件超过 64 MiB：请向提供方索取几个较小的文件，例如按年份分开")                                                                 \
  X(import_archive, "it is an archive, and kept as it is: unpack it and import the folder to get one record per file",                    \
    "这是压缩文件，按原样保存：如需每个文件各成一份病历，请解压后导入文件夹")                                                             \
  X(import_no_fhir, "nothing in it was recognised as FHIR: it is kept as it is", "其中没有可识别的 FHIR 内容：按原样保存")                \
  X(import_has_words, "{0} is FHIR, which has titles, dates and keywords of its own: leave out --title, --date and --keyword",            \
    "{0} 是 FHIR，自带标题、日期和关键词：请去掉 --title、--date 和 --keyword")                                                           \
  X(import_encoding, "it is not UTF-8, which FHIR requires, but appears to be {0}; run: iconv -f {1} -t UTF-8 FILE > NEWFILE",            \
    "它似乎是 {0} 编码，而 FHIR 的 JSON 应为 UTF-8；请运行：iconv -f {1} -t UTF-8 原文件 > 新文件")                                       \
  X(import_version, "it is FHIR {0}, but only FHIR R4 (4.0.1) is supported: export it as R4",                                             \
    "这是 FHIR {0}，而这里只读取 FHIR R4（4.0.1）：请向提供方索取 R4 格式的导出文件")                                                     \
  X(import_part_of_page, "it is one page of a search, with {0} of {1} entries: {2}",                                                      \
    "这只是搜索结果的一页，有 {1} 个条目中的 {0} 个：请一次取得全部条目（_count），或把各页的条目合并到一个文件中，并去掉 link 和 total") \
  X(import_page, "it is one page of a search, with {0} entries: {1}",                                                                     \
    "这只是搜索结果的一页，有 {0} 个条目：请一次取得全部条目（_count），或把各页的条目合并到一个文件中，并去掉 link 和 total")            \
  X(import_nothing, "there is no resource in it", "其中没有任何资源")                                                                     \
  X(import_nothing_good, "nothing in it can be read: entry {0} ({1}): {2}", "其中没有可读取的内容：条目 {0}（{1}）：{2}")                 \
  X(import_why_no_patient, "its patient could not be read: {0}", "无法读取其中的患者：{0}")                                               \
  X(import_no_patient, "its patient could not be read", "无法读取其中的患者")                                                             \
  /* A resource. */                                                                                                                       \
  X(import_no_entry, "an entry must be a JSON object", "条目应为 JSON 对象")                                                              \
  X(import_no_uri, "its fullUrl is not a URI", "它的 fullUrl 不是 URI")                                                                   \
  X(import_no_list, "the entries of a bundle must be a list", "Bundle 的条目应为列表")                                                    \
  X(import_second, "there is another resource with this id or fullUrl before it", "前面已有相同 id 或 fullUrl 的资源")                    \
  X(import_other_document, "in a document about a different patient: import it as a file of its own",                                     \
    "所在文档属于另一名患者：请作为单独的文件导入")                                                                                       \
  X(import_other_patient, "a file must be about one patient, and this is a second one", "一个文件只属于一名患者，而这是另一名患者")       \
  X(import_about_other, "about a different patient: {0}", "涉及另一名患者：{0}")                                                          \
  X(import_not_given, "the server did not give what was asked for here: {0}", "服务器没有给出所请求的内容：{0}")                          \
  X(import_outcome, "the server's remarks on the search were not imported", "服务器对搜索的说明不写入病历")                               \
  X(import_subset, "the server left out parts of it: ask for it without _summary and _elements",                                          \
    "服务器省略了部分内容：请不带 _summary 和 _elements 重新请求")                                                                        \
  X(import_missing, "{0}: '{1}' is missing", "{0}：缺少“{1}”")                                                                            \
  X(import_unknown_member, "{0}: R4 has no '{1}' here", "{0}：R4 在此处没有“{1}”")                                                        \
  X(import_wrong_type, "{0}: {1} is of a type that R4 does not have here", "{0}：{1} 的类型不符合 R4")                                    \
  X(import_wrong_value, "{0}: {1} is not among the values that R4 has here", "{0}：{1} 不是 R4 在此处允许的值")                           \
  X(import_against_schema, "{0}: not what R4's schema says", "{0}：不符合 R4 的规定")                                                     \
  X(import_wrong_form, "{0}: {1} is not a valid {2}", "{0}：{1} 不符合 {2} 的写法")                                                       \
  X(import_no_type, "a resource must have a resourceType", "资源应有 resourceType")                                                       \
  X(import_unknown_type, "R4 has no resource '{0}'", "R4 没有资源“{0}”")                                                                  \
  X(import_syntax, "parse error at line {0}, column {1}: {2}", "第 {0} 行第 {1} 列不是正确的 JSON")                                       \
  X(import_costly, "more than {0} values in one resource", "一个资源中的值超过 {0} 个")                                                   \
  X(import_twice, "an object with two members '{0}'", "对象中有两个同名成员“{0}”")                                                        \
  X(import_no_object, "a resource must be a JSON object", "资源应为 JSON 对象")

// What doctors are told of records that they write, correct, withdraw and import, and while an emergency is opened.
#define CADUCEUS_WRITING_PHRASES(X)                                                                                                        \
  CADUCEUS_IMPORT_PHRASES(X)                                                                                                               \
  /* Whom it is for. */                                                                                                                    \
  X(writes_for, "for {0} ({1})", "患者：{0}（{1}）")                                                                                       \
  X(writes_for_nameless, "for {0}, whose name is not known here: --patient-name sets it", "患者：{0}，尚无姓名：可用 --patient-name 设置") \
  X(whose_card, "which patient? Give a card with --patient, or a known patient with --known",                                              \
    "哪位患者？请用 --patient 给出就诊卡，或用 --known 指明见过的患者")                                                                    \
  X(not_met, "{0} is not one of your known patients: caduceus doctor patients lists them",                                                 \
    "您没有见过 {0} 的就诊卡：可用 caduceus doctor patients 查看见过的患者")                                                               \
  X(several_met, "{0} may be any of these patients: {1}. Give one's id", "{0} 可能是以下患者中的任何一位：{1}。请给出其中一位的编号")      \
  /* What a check found. */                                                                                                                \
  X(names_found, "named in them: {0}", "其中的姓名：{0}")                                                                                  \
  X(no_names_found, "no patient is named in them", "其中没有患者姓名")                                                                     \
  X(kind_entries, "medical data, {0} entries", "医疗数据，{0} 个条目")                                                                     \
  X(kind_picture, "picture", "图片")                                                                                                       \
  X(kind_scan, "medical image", "医学影像")                                                                                                \
  X(kind_text, "text", "文本")                                                                                                             \
  X(left_out, "left out: {0}", "不写入：{0}")                                                                                              \
  X(all_or_nothing, "doctor write would write nothing until this file can be read, or is left out: {0}",                                   \
    "在此文件可以读取或被去掉之前，doctor write 不会写入任何病历：{0}")                                                                    \
  X(nothing_written_yet, "nothing was written", "尚未写入任何内容")                                                                        \
  /* What became of records. */                                                                                                            \
  X(written_before, "{0}  {1} (written before)", "{0}  {1}（此前已写入）")                                                                 \
  X(delivered_now, "{0}  {1} (signed before, and in the chart now)", "{0}  {1}（此前已签名，现已写入病历）")                               \
  X(place_waits, "waits", "待送达")                                                                                                        \
  X(signed_and_kept, "signed and queued; `doctor sync` sends it, do not write it again. The reason: {0}",                                  \
    "已签名并保存；`doctor sync` 会发送，请勿重复写入。原因：{0}")                                                                         \
  X(still_waits, "already signed and queued; `doctor sync` sends it, do not write it again",                                               \
    "此前已签名并保存；`doctor sync` 会发送，请勿重复写入")                                                                                \
  X(long_delivery_waits, "{0} MB of signed records are still waiting to be sent: run caduceus doctor sync",                                \
    "此前签名的病历仍待发送，共 {0} MB：请运行 caduceus doctor sync")                                                                      \
  X(delivery_is_over, "signed records that could not be added to the chart: {0}. The reason: {1}", "已签名但未写入病历：{0}。原因：{1}")   \
  X(bytes_are_gone, "{0} is missing or has changed: write it again", "{0} 已不存在或已改变：请重新写入")                                   \
  X(nothing_signed, "nothing was written: {0}", "未写入任何病历：{0}")                                                                     \
  X(uploading, "sent to your hospital: {0} of {1} MB", "已发送到您的医院：{0} / {1} MB")                                                   \
  /* Corrections. */                                                                                                                       \
  X(what_to_write, "nothing to write: name files, or use --emr with a folder created by caduceus emr import",                              \
    "要写入什么？请指定文件，或用 --emr 指定 caduceus emr import 生成的文件夹")                                                            \
  X(files_or_emr, "name files, or a folder with --emr: not both", "请指定文件或用 --emr 指定文件夹，不能同时使用")                         \
  X(words_are_of_files, "--title, --date and --keyword go with files, not with --emr",                                                     \
    "--title、--date 和 --keyword 只用于文件，不用于 --emr")                                                                               \
  X(one_record_only, "a correction must be a single record, but there are {0}: choose with --only",                                        \
    "只能用一份病历取代另一份，而这里有 {0} 份：请用 --only 选择")                                                                         \
  X(not_written_here, "{0} is not a record that you wrote for this patient: caduceus doctor written lists them",                           \
    "{0} 不是您为该患者写的病历：可用 caduceus doctor written 查看")                                                                       \
  X(replaced_already, "{0} is replaced by {1} already: correct or withdraw that one", "{0} 已被 {1} 取代：请更正或撤回后者")               \
  X(withdrawn_already, "{0} is withdrawn already, by {1}", "{0} 已被 {1} 撤回")                                                            \
  X(withdrawal_title, "withdrawal of {0}: {1}", "撤回 {0}：{1}")                                                                           \
  X(withdrawal_text, "The record {0}, \"{1}\", is withdrawn by the doctor who wrote it.\nReason: {2}\n",                                   \
    "病历 {0}“{1}”已由其医生撤回。\n原因：{2}\n")                                                                                          \
  X(line_replaces, "replaces {0}", "取代 {0}")                                                                                             \
  X(line_withdraws, "withdraws {0}", "撤回 {0}")                                                                                           \
  X(line_replaced, "replaced by {0}", "已被 {0} 取代")                                                                                     \
  X(line_withdrawn, "withdrawn by {0}", "已被 {0} 撤回")                                                                                   \
  X(nameless_patient, "no name is known", "尚无姓名")                                                                                      \
  X(records_written, "records written", "已写病历")                                                                                        \
  /* Emergencies. */                                                                                                                       \
  X(hospital_backs, "asking your hospital to endorse the request", "正在请您的医院为您担保")                                               \
  X(index_opens, "recorded by the hospitals; opening the patient's index", "各医院已记录，正在打开患者的病历目录")                         \
  X(open_case_line, "emergency access {0}: {1}, opened {2}, can be read until {3}", "急诊 {0}：{1}，打开于 {2}，可读取至 {3}")             \
  X(pin_wanted, "emergency access requires your PIN: enter it", "您已设定 PIN，每次急诊都须用它确认：请一并输入")                          \
  /* An import. */                                                                                                                         \
  X(count_one_record, "1 record", "1 份病历")                                                                                              \
  X(count_records, "{0} records", "{0} 份病历")                                                                                            \
  X(count_one_resource, "1 resource", "1 个资源")                                                                                          \
  X(count_resources, "{0} resources", "{0} 个资源")                                                                                        \
  X(resources_read, "{0} of {1} resources", "已读取 {0} / {1} 个资源")                                                                     \
  X(imported_fhir, "{0}: {1} accepted, {2} refused; {3}", "{0}：接受 {1} 个，拒绝 {2} 个；{3}")                                            \
  X(imported_file, "{0}; {1}", "{0}；{1}")                                                                                                 \
  X(refused_entry, "refused entry {0} ({1}): {2}", "已拒绝条目 {0}（{1}）：{2}")                                                           \
  X(warned_entry, "accepted, with a warning, entry {0} ({1}): {2}", "已接受，但有警告，条目 {0}（{1}）：{2}")                              \
  X(records_are_in, "{0} in {1}", "{0}，保存在 {1}")                                                                                       \
  X(one_title_only, "--title applies to a single file, but {0} were given", "--title 只用于一个文件，而这里有 {0} 个")                     \
  X(given_no_date, "--date {0} is not a date: write 2023, 2023-05 or 2023-05-17", "--date {0} 不是日期：请写 2023、2023-05 或 2023-05-17") \
  X(too_many_keywords, "a record can have at most {0} keywords", "一份病历最多有 {0} 个关键词")                                            \
  X(keyword_too_long, "the keyword \"{0}\" is too long: the limit is {1} bytes", "关键词“{0}”太长：最多 {1} 字节")                         \
  X(no_file_in_folder, "there is no file in the folder {0}", "文件夹 {0} 中没有文件")                                                      \
  X(unreadable_folder, "cannot read the folder {0}: {1}", "无法读取文件夹 {0}：{1}")                                                       \
  X(folder_has_records, "{0} has records in it already: give another folder", "{0} 中已有病历：请另给一个文件夹")
