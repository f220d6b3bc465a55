// Holds the phrases of consent requests for all hospitals, and of those that are passed on.
#pragma once

#define CADUCEUS_CONSENT_PHRASES(X)                                                                                                                            \
  X(bad_request_period, "give --from and --to as 2020, 2020-03 or 2020-03-15, with --from not after --to",                                                     \
    "--from 和 --to 的格式应为 2020、2020-03 或 2020-03-15，且 --from 不得晚于 --to")                                                                          \
  X(no_such_colleague, "no other doctor \"{0}\" works at a member hospital: give the whole name, such as dr-lee.h1",                                           \
    "成员医院中没有名为“{0}”的其他在职医生：请填写完整名称，如 dr-lee.h1")                                                                                     \
  X(all_hospitals_scope, "all hospitals ({0})", "所有医院（{0}）")                                                                                             \
  X(older_wallet_note, "[Requested from all your hospitals: {0}. This version of your app can answer for one hospital only.]",                                 \
    "[请求查看您在所有医院的：{0}。您的应用版本较旧，只能就一家医院作答。]")                                                                                   \
  X(older_wallet_answered, "The patient's app is an older version and answered for {0} only. Ask for other hospitals one at a time.",                          \
    "患者的应用版本较旧，仅就 {0} 作了答复。其他医院的病历请逐家请求。")                                                                                       \
  X(grants_on_their_way, "Part of the patient's answer has not arrived yet.", "患者的答复尚有一部分未送达。")                                                  \
  X(request_passed_by, "Passed on by {0}.", "由 {0} 转交。")                                                                                                   \
  X(referral_waits, "{0} has not received the request yet. Their program has to be running and up to date.",                                                   \
    "{0} 尚未收到请求。对方的程序须已启动且为最新版本。")                                                                                                      \
  X(referral_taken, "{0} has received the request, and will get the patient's answer.", "{0} 已收到请求，患者将直接答复对方。")                                \
  X(referral_unchecked, "a colleague's request could not be checked, and will be tried again: {0}",                                                            \
    "同事转交的请求暂时无法核验，稍后将重试：{0}")                                                                                                             \
  X(how_to_review, "see what would be shared: caduceus patient proposal {0}", "查看将要共享的病历：caduceus patient proposal {0}")                             \
  X(how_to_accept, "share the records marked [x]: caduceus patient grant {0}; change the choice with --add or --without",                                      \
    "共享标有 [x] 的病历：caduceus patient grant {0}；可用 --add 或 --without 调整")                                                                           \
  X(proposal_has_text, "It also has a letter or note: open it to see what that says.", "其中还有文书或备注，请打开查看具体内容。")                             \
  X(proposal_sensitive, "Sensitive: shared only if you choose it.", "敏感病历：仅在您主动选择时共享。")                                                        \
  X(proposal_withheld, "You did not share it with this doctor last time.", "上次您未向这位医生共享此病历。")                                                   \
  X(proposal_unread, "Its contents could not be read: please decide yourself.", "无法读取其内容，请自行决定。")                                                \
  X(proposal_update, "Updates another suggested record.", "更新了另一份建议共享的病历。")                                                                      \
  X(unread_not_shared, "{0} could not be read, and was not shared", "{0} 无法读取，未予共享")                                                                  \
  X(nothing_chosen, "no record is chosen: name some with --records", "尚未选择病历：请用 --records 指定")                                                      \
  X(updates_left_out,                                                                                                                                          \
    "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Include them with --add, or confirm with --without-updates.", \
    "缺少 {0}，医生会看到过时的信息（如已停用的药物）。请用 --add 加入，或用 --without-updates 确认不共享。")                                                  \
  X(grant_record_count, "{0} in all", "共 {0} 份")                                                                                                             \
  X(grant_to_dismissed, "{0} has left that hospital, and cannot read your records of {1} by this grant",                                                       \
    "{0} 已离职，无法凭此授权查看您在 {1} 的病历")
