// Holds what is said about fingerprints, emergency cards and the lookup of patients (phrases.h).
#pragma once

// X(name, English, Chinese)
#define CADUCEUS_SCAN_PHRASES(X)                                                                                                                                                                                      \
  X(finger_names,                                                                                                                                                                                                     \
    "finger|right thumb|right index finger|right middle finger|right ring finger|right little finger|left thumb|left index finger|left middle finger|left ring finger|left little finger",                            \
    "手指|右手拇指|右手食指|右手中指|右手无名指|右手小指|左手拇指|左手食指|左手中指|左手无名指|左手小指")                                                                                                             \
  X(lock_card, "emergency card", "急救卡")                                                                                                                                                                            \
  X(lock_file, "scan file", "扫描文件")                                                                                                                                                                               \
  X(lock_none, "nothing", "无")                                                                                                                                                                                       \
  X(no_such_finger, "{0} is not a finger. Write one of: {1}", "{0} 不是手指名称。请填写以下之一：{1}")                                                                                                                \
  X(touch_refused, "touch {0} ({1}): {2}", "第 {0} 次按压（{1}）：{2}")                                                                                                                                               \
  X(touch_not_a_picture, "this is not a picture that can be read: use PNG, JPEG, BMP, TIFF or PGM",                                                                                                                   \
    "无法读取此图片：请使用 PNG、JPEG、BMP、TIFF 或 PGM")                                                                                                                                                             \
  X(touch_too_large, "the picture is too large for a fingerprint: use the picture as the reader made it",                                                                                                             \
    "图片过大，不像指纹图像：请使用指纹仪生成的原图")                                                                                                                                                                 \
  X(touch_too_small, "the picture is too small: use a reader that shows the whole fingertip, at 500 dpi",                                                                                                             \
    "图片过小：请使用能采集整个指肚的 500 dpi 指纹仪")                                                                                                                                                                \
  X(touch_faint, "no clear ridges can be seen: press a little harder, and moisten a dry finger",                                                                                                                      \
    "看不到清晰的纹路：请稍用力按压，手指干燥时可略微湿润")                                                                                                                                                           \
  X(touch_partial, "too little of the finger can be seen: lay the fingertip flat on the middle of the reader",                                                                                                        \
    "采集到的指纹面积太小：请将指肚平放在指纹仪中央")                                                                                                                                                                 \
  X(touch_smudged, "the ridges are smudged: wipe the finger and the reader, press lightly, and hold still",                                                                                                           \
    "纹路模糊：请擦净手指和指纹仪，轻按并保持不动")                                                                                                                                                                   \
  X(touch_other_finger, "it does not match the other touches: take it again with the same finger",                                                                                                                    \
    "与其他几次按压不符：请用同一根手指重新按压")                                                                                                                                                                     \
  X(touch_same, "it is the same picture as another touch: lift the finger between touches",                                                                                                                           \
    "与另一次按压的图片相同：每次按压后请抬起手指")                                                                                                                                                                   \
  X(too_few_touches, "enrolling takes {0} touches of one finger, and you gave {1}", "登记需要同一根手指按压 {0} 次，目前只有 {1} 次")                                                                                 \
  X(too_many_touches, "these are more than {0} pictures: give the touches of one finger only",                                                                                                                        \
    "图片超过 {0} 张：请只提供一根手指的按压图片")                                                                                                                                                                    \
  X(no_touches, "{0} has no picture of a finger", "{0} 中没有指纹图片")                                                                                                                                               \
  X(one_touch, "a single touch often fails: two or three are more reliable", "只按压一次容易失败：两到三次更可靠")                                                                                                    \
  X(card_is_no_scan, "this is an emergency card: give it as the card, not as a scan", "这是急救卡：请作为急救卡提供，而不是扫描")                                                                                     \
  X(not_an_emergency_card,                                                                                                                                                                                            \
    "this is not the code of an emergency card, which begins with sos: (the card for consent opens nothing by itself)",                                                                                               \
    "这不是急救卡的代码（应以 sos: 开头；用于授权的就诊卡本身无法打开病历）")                                                                                                                                         \
  X(not_a_finger_code, "this is not the code that the front desk shows after taking your fingerprint", "这不是前台采集指纹后显示的二维码")                                                                            \
  X(reader_waits, "put the finger on the reader, then lift it", "请将手指按在指纹仪上，然后抬起")                                                                                                                     \
  X(reader_not_installed,                                                                                                                                                                                             \
    "the program for fingerprint readers cannot be started: install caduceus-reader with libfprint, or use pictures from the reader's own software",                                                                  \
    "无法启动指纹仪程序：请安装 caduceus-reader 和 libfprint，或使用指纹仪自带软件生成的图片")                                                                                                                        \
  X(reader_missing, "no fingerprint reader is connected to the computer that runs Caduceus: plug one in, or use pictures",                                                                                            \
    "运行 Caduceus 的电脑未连接指纹仪：请连接指纹仪，或使用图片")                                                                                                                                                     \
  X(reader_no_pictures, "this reader gives out no pictures: use another model", "此指纹仪不输出图像：请更换型号")                                                                                                     \
  X(reader_no_finger, "no finger was put on the reader in time: try again", "未在限定时间内检测到手指：请重试")                                                                                                       \
  X(reader_forbidden, "the reader is in use, or this user may not use it: close other programs, or ask your IT department",                                                                                           \
    "指纹仪被占用，或当前用户无权使用：请关闭其他程序，或联系信息科")                                                                                                                                                 \
  X(reader_failed, "the reader failed: unplug it, plug it in again, and try again", "指纹仪出错：请重新插拔后再试")                                                                                                   \
  X(touch_taken, "The touch is good.", "本次按压合格。")                                                                                                                                                              \
  X(finger_code_made,                                                                                                                                                                                                 \
    "The patient gives this code to caduceus patient emergency finger. It works like the finger itself, so keep no copy.",                                                                                            \
    "患者可将此代码交给 caduceus patient emergency finger。它与手指本身等效，请勿留存副本。")                                                                                                                         \
  X(needs_locks_level,                                                                                                                                                                                                \
    "fingerprints, emergency cards and the lookup work only once the hospitals hold the keys together and all run the newest release: ask your hospital",                                                             \
    "各医院共同保管密钥且全部升级到最新版本后，才能使用指纹、急救卡和患者查找：请咨询您的医院")                                                                                                                       \
  X(locks_not_kept,                                                                                                                                                                                                   \
    "your current emergency access setup cannot be carried over, because it is of an older kind or no hospital that answers has it: try later, or choose to replace it (--replace)",                                  \
    "现有的开启方式无法保留（类型较旧，或有应答的医院都没有它）：请稍后再试，或选择替换（--replace）")                                                                                                                \
  X(too_many_locks, "there is no room for more: remove a finger first", "已无法再添加：请先删除一根手指")                                                                                                             \
  X(holder_wanted, "name at least one hospital with --holder", "请用 --holder 至少指定一家医院")                                                                                                                      \
  X(no_such_lock, "{0} is not set up. You have: {1}", "尚未设置 {0}。已设置：{1}")                                                                                                                                    \
  X(locks_label, "opens in an emergency", "急诊开启方式")                                                                                                                                                             \
  X(slot_is_pending, "Not active yet: it takes a few minutes. Sync until this line is gone.",                                                                                                                         \
    "尚未生效，需要几分钟。请继续同步，直到此提示消失。")                                                                                                                                                             \
  X(choices_wait,                                                                                                                                                                                                     \
    "Not confirmed yet by {0}: there a cancelled card may still work, and your choice about being found does not apply yet. Sync again later.",                                                                       \
    "{0} 尚未确认：已注销的卡在该院可能仍然有效，查找设置也尚未生效。请稍后再同步。")                                                                                                                                 \
  X(card_is_elsewhere, "your emergency card was made on another device: show it there, or make a new one with --new",                                                                                                 \
    "您的急救卡是在另一台设备上生成的：请在该设备上查看，或用 --new 生成新卡")                                                                                                                                        \
  X(card_is_a_key,                                                                                                                                                                                                    \
    "This code opens your records for any licensed doctor, and a photo or copy works as well. You see each use. A new card cancels it.",                                                                              \
    "任何持证医生都能凭此代码打开您的病历，照片或复印件同样有效。每次使用您都能看到。生成新卡即可注销此卡。")                                                                                                         \
  X(found_by_label, "can be found by", "可查找方式")                                                                                                                                                                  \
  X(by_id_number, "identity number", "证件号码")                                                                                                                                                                      \
  X(by_name_and_birth, "name and birth date", "姓名和出生日期")                                                                                                                                                       \
  X(lookup_needs_finger, "enrol a finger first: a doctor who finds you needs it to open your records",                                                                                                                \
    "请先登记指纹：医生找到您之后，需要用指纹才能打开病历")                                                                                                                                                           \
  X(lookup_by_what, "give an identity number, or a name with a birth date", "请提供证件号码，或姓名和出生日期")                                                                                                       \
  X(bad_id_number, "an identity number has at least five digits or letters", "证件号码至少应有五位数字或字母")                                                                                                        \
  X(bad_lookup_name, "write the full name, as an identity document has it", "请按证件填写完整姓名")                                                                                                                   \
  X(bad_birth_date, "{0} is not a birth date with the year first: write it like 1948-01-31",                                                                                                                          \
    "{0} 不是以年份开头的出生日期：请按 1948-01-31 的格式填写")                                                                                                                                                       \
  X(lookup_nobody,                                                                                                                                                                                                    \
    "No patient was found. The patient may still have records: only those who chose it can be found this way. Check the spelling, and look for an emergency card, also on the lock screen of their phone.",           \
    "未找到匹配的患者，但患者仍可能有病历：只有选择了允许查找的患者才能以此方式找到。请核对拼写，并查找急救卡（包括手机锁屏）。")                                                                                     \
  X(lookup_unanswered, "no hospital answered the search, so it is not known whether the patient has records:{0}",                                                                                                     \
    "没有医院应答此次查找，无法确定患者是否有病历：{0}")                                                                                                                                                              \
  X(lookup_incomplete, "{0} did not answer the search", "{0} 未应答此次查找")                                                                                                                                         \
  X(lookup_has_more, "More people match than are listed: search by the identity number.", "匹配的人多于所列：请改用证件号码查找。")                                                                                   \
  X(lookup_confirm, "Confirm by the finger: caduceus doctor emergency open --known PATIENT --scan TOUCHES --reason REASON",                                                                                           \
    "请用指纹确认：caduceus doctor emergency open --known 患者 --scan 指纹图片 --reason 原因")                                                                                                                        \
  X(patient_not_found,                                                                                                                                                                                                \
    "{0} is neither a patient number nor the name of a patient known to you. The patient may still have records: use their emergency card, or search by identity number, or by name and birth date (emergency find)", \
    "{0} 既不是患者编号，也不是您接诊过的姓名。患者仍可能有病历：请使用其急救卡，或按证件号码、姓名和出生日期查找（emergency find）")                                                                                 \
  X(card_or_scan, "give the emergency card with --card, or the patient and --scan", "请用 --card 提供急救卡，或提供患者和 --scan")                                                                                    \
  X(lock_refused, "{0}: {1}. The patient has set up: {2}", "{0}：{1}。患者已设置：{2}")                                                                                                                               \
  X(which_finger, "say which finger was scanned (--finger). The patient has set up: {0}",                                                                                                                             \
    "请说明扫描的是哪根手指（--finger）。患者已设置：{0}")                                                                                                                                                            \
  X(access_opened_by, "{0} asked to open your emergency index ({1}), by the {2}", "{0} 请求用{2}打开急诊目录（{1}）")                                                                                                 \
  X(access_looked_up, "{0} searched by identity number, or by name and birth date, and found you ({1})",                                                                                                              \
    "{0} 按证件号码或姓名和出生日期查找到了您（{1}）")                                                                                                                                                                \
  X(chain_confirms, "waiting for the chain to confirm it", "正在等待链上确认")                                                                                                                                        \
  X(records_are_asked_for, "asking the hospitals for the records", "正在向各医院调取病历")                                                                                                                            \
  X(card_file_is_long, "{0} is too long for the code of a card: type the code into a text file, or give the photo to the doctor's app",                                                                               \
    "{0} 太长，不是卡的代码：请把代码输入文本文件，或在医生应用中使用照片")                                                                                                                                           \
  X(warns_locks_pending,                                                                                                                                                                                              \
    "Your change to emergency access is not active yet, so a new card or finger does not work. Keep the app open, or sync, until this is gone.",                                                                      \
    "您对急诊访问的更改尚未生效，新卡或新指纹暂时无法使用。请保持应用打开或继续同步，直到此提示消失。")                                                                                                               \
  X(desk_looked_up, "{0} searched for a patient in an emergency, and found {1}", "{0} 在急诊中查找患者，找到 {1}")                                                                                                    \
  X(desk_found_nobody, "{0} searched for a patient in an emergency, and found nobody", "{0} 在急诊中查找患者，未找到")
