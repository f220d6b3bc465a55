// Holds what is said on pages, and by the commands that serve them (phrases.h).
#pragma once

// What is said about the pages and `caduceus try`.
#define CADUCEUS_PAGE_PHRASES(X)                                                                                                                                                         \
  /* What a hospital's node says when it begins. */                                                                                                                                      \
  X(node_ports, "ports of SUP, MED, records", "SUP、MED 和病历的端口")                                                                                                                   \
  /* Where the pages are. */                                                                                                                                                             \
  X(page_link, "your page", "您的页面")                                                                                                                                                  \
  X(page_welcomes, "Nobody has enrolled in {0} yet. Open this page and enter your invitation.",                                                                                          \
    "{0} 中尚无账户。请打开下面的页面，输入您的邀请码。")                                                                                                                                \
  X(page_link_file, "the link to the admin console is in", "工作台页面的链接位于")                                                                                                       \
  X(page_link_works_once, "The link works once. The next one is always in {0}.", "此链接只能使用一次，新的链接始终在 {0} 中。")                                                          \
  X(page_port_taken, "port {0} of this computer is not available: {1}. Leave --port out, or choose another one",                                                                         \
    "无法使用本机端口 {0}：{1}。请去掉 --port，或换一个端口")                                                                                                                            \
  X(page_ends, "Stopping after the current operation; press Ctrl-C to stop now.", "正在完成手头的工作，随后结束；按 Ctrl-C 可立即结束。")                                                \
  /* Who has no key to them. */                                                                                                                                                          \
  X(page_how_in, "You need a single-use link to open this page", "此页面须通过一次性链接打开")                                                                                           \
  X(page_how_in_more,                                                                                                                                                                    \
    "The program printed the link when it started. If that link has been used, you will find a new one in the file page-link, in the folder given with --dir. Open it in this browser.", \
    "显示此页面的程序在启动时给出了链接。如果该链接已用过，新的链接在 page-link 文件中，该文件位于程序的 --dir 文件夹内。请在本浏览" "器中打开它。")                                     \
  X(page_not_here, "There is no such page", "没有这个页面")                                                                                                                              \
  X(page_to_first, "Go to the home page", "返回首页")                                                                                                                                    \
  /* Requests that are refused. */                                                                                                                                                       \
  X(page_foreign, "this request came from another site or address: open the page with its own link",                                                                                     \
    "此请求来自其他网站或其他地址：请用页面自己的链接打开")                                                                                                                              \
  X(page_who_asks,                                                                                                                                                                       \
    "this browser has not opened the page's link yet, or its session has expired: open the link that is in the file page-link",                                                          \
    "本浏览器尚未打开页面链接，或链接已过期：请打开 page-link 文件中的链接")                                                                                                             \
  X(page_unknown_request, "there is nothing at {0}", "{0} 下没有内容")                                                                                                                   \
  X(page_wrong_method, "{0} requires the method {1}", "{0} 须用 {1} 请求")                                                                                                               \
  X(page_wants_type, "the body has to be {0}", "请求内容的类型须为 {0}")                                                                                                                 \
  X(page_needs_gzip, "pages are sent as gzip: allow that in Accept-Encoding", "页面以 gzip 发送：请在 Accept-Encoding 中允许")                                                           \
  X(page_malformed, "the HTTP request is malformed", "无法理解此 HTTP 请求")                                                                                                             \
  X(page_too_long, "this is too long: at most {0} bytes", "内容过长：最多 {0} 字节")                                                                                                     \
  X(page_header_too_long, "the request's header is too long", "请求头过长")                                                                                                              \
  X(page_no_room, "the file could not be saved: {0}", "无法保存文件：{0}")                                                                                                               \
  X(page_too_much, "the server is busy: try again in a moment", "等待处理的请求过多：请稍后再试")                                                                                        \
  X(page_stops, "the program is shutting down", "程序正在结束")                                                                                                                          \
  /* Inputs that are refused. */                                                                                                                                                         \
  X(page_wants_object, "the body has to be one JSON object", "请求内容须为一个 JSON 对象")                                                                                               \
  X(page_unknown_key, "\"{0}\" is not known here", "此处没有“{0}”")                                                                                                                      \
  X(page_meant_key, "\"{0}\" is not known here: did you mean \"{1}\"?", "此处没有“{0}”：是否指“{1}”？")                                                                                  \
  X(page_key_missing, "\"{0}\" is missing: {1}", "缺少“{0}”：{1}")                                                                                                                       \
  X(page_wants_flag, "\"{0}\" has to be true or false", "“{0}”须为 true 或 false")                                                                                                       \
  X(page_wants_text, "\"{0}\" has to be a string", "“{0}”须为文本")                                                                                                                      \
  X(page_wants_list, "\"{0}\" has to be a list", "“{0}”须为列表")                                                                                                                        \
  X(page_wants_number, "\"{0}\" has to be a whole number from {1} to {2}", "“{0}”须为 {1} 至 {2} 的整数")                                                                                \
  X(page_wants_choice, "\"{0}\" has to be one of these: {1}", "“{0}”须为以下之一：{1}")                                                                                                  \
  X(page_wants_count, "\"{0}\" takes {1} to {2} values", "“{0}”须有 {1} 至 {2} 个值")                                                                                                    \
  X(page_key_needs, "\"{0}\" needs \"{1}\", too", "使用“{0}”时还须提供“{1}”")                                                                                                            \
  X(page_key_excludes, "\"{0}\" and \"{1}\" cannot be used together", "“{0}”与“{1}”不能同时使用")                                                                                        \
  X(page_no_file, "\"{0}\" is not a file uploaded in the last hour: choose the file again",                                                                                              \
    "“{0}”不是最近一小时内发送到此处的文件：请重新选择文件")                                                                                                                             \
  X(page_bad_name, "\"{0}\" is not a plain file name: it must not contain / or begin with a dot",                                                                                        \
    "“{0}”不是普通的文件名：不能含有 /，也不能以点开头")

// What is said about the pages of a house, where each person signs in.
#define CADUCEUS_HOUSE_PHRASES(X)                                                                                                                                                                                                                                                       \
  /* Who signs in. */                                                                                                                                                                                                                                                                   \
  X(house_sign_in, "sign in first: this browser is not signed in, or its session has expired",                                                                                                                                                                                          \
    "请先登录：本浏览器尚未登录，或长时间未使用")                                                                                                                                                                                                                                       \
  X(house_wrong, "the name or the passphrase is not right", "姓名或口令不正确")                                                                                                                                                                                                         \
  X(house_wait, "too many wrong passphrases were typed: try again in {0} seconds", "口令输错次数过多：请在 {0} 秒后重试")                                                                                                                                                               \
  X(house_passphrase_short, "the passphrase is too short: use at least {0} characters, ideally several words that are hard to guess",                                                                                                                                                   \
    "口令太短：至少需要 {0} 个字符，最好用几个别人猜不到的词")                                                                                                                                                                                                                          \
  /* Security keys. */                                                                                                                                                                                                                                                                  \
  X(house_key_refused, "the security key was not accepted: try again, with the key that you added here",                                                                                                                                                                                \
    "安全密钥未被接受：请用您在此处添加的密钥重试")                                                                                                                                                                                                                                     \
  X(house_key_without_pin, "the security key did not ask for a PIN or fingerprint: set a PIN on it first",                                                                                                                                                                              \
    "安全密钥没有要求 PIN 或指纹：请先为它设置 PIN")                                                                                                                                                                                                                                    \
  X(house_key_copied,                                                                                                                                                                                                                                                                   \
    "somebody may have a copy of this security key, since its counter went backwards: remove it, and tell your hospital",                                                                                                                                                               \
    "此安全密钥的计数出现倒退，可能已被复制：请将其移除，并告知医院")                                                                                                                                                                                                                   \
  X(house_key_late, "this request has expired or was already used: start again", "等待时间过长，或已完成过：请重新开始")                                                                                                                                                                \
  X(house_key_elsewhere, "your security key works only where you added it: open this page as https://{0}",                                                                                                                                                                              \
    "您的安全密钥只能在添加时的地址使用：请以 https://{0} 打开本页")                                                                                                                                                                                                                    \
  X(house_keys_full, "you have {0} security keys already: remove one first", "您已有 {0} 个安全密钥：请先移除一个")                                                                                                                                                                     \
  X(house_keys_forgotten, "The user of {0} can now sign in with the passphrase alone, until a security key is added again.",                                                                                                                                                            \
    "{0} 的主人现在只凭口令即可登录，直到再次添加安全密钥。")                                                                                                                                                                                                                           \
  X(house_no_keys, "there is no security key in {0}: give the folder of the person who lost it",                                                                                                                                                                                        \
    "{0} 中没有安全密钥：请给出丢失密钥者的文件夹")                                                                                                                                                                                                                                     \
  /* Who begins. */                                                                                                                                                                                                                                                                     \
  X(house_begins_nobody, "invitations cannot be used here: use yours with caduceus doctor start",                                                                                                                                                                                       \
    "此处不能使用邀请码：请用 caduceus doctor start")                                                                                                                                                                                                                                   \
  X(house_other_hospital, "this invitation is from {0}: open it there", "这是 {0} 的邀请码：请到该院使用")                                                                                                                                                                              \
  X(house_begun_before, "{0} is already enrolled here: sign in with that name", "{0} 已在此处开始使用：请用此姓名登录")                                                                                                                                                                 \
  /* The desk's clerks. */                                                                                                                                                                                                                                                              \
  X(clerks_passphrase, "the clerk's passphrase: ", "工作人员的口令：")                                                                                                                                                                                                                  \
  X(clerk_signs_in, "{0} can sign in to the admin console with this name and passphrase.", "{0} 可用此姓名和口令登录工作台页面。")                                                                                                                                                      \
  X(clerk_left, "{0} cannot sign in any more.", "{0} 不能再登录。")                                                                                                                                                                                                                     \
  X(no_such_clerk, "no clerk signs in as {0}", "没有以 {0} 登录的工作人员")                                                                                                                                                                                                             \
  X(bad_clerks_name, "\"{0}\" is not a valid user name: use letters a-z, digits, dots and hyphens",                                                                                                                                                                                     \
    "“{0}”不能用作登录名：请用字母 a-z、数字、点和连字符")                                                                                                                                                                                                                              \
  /* Who runs the pages. */                                                                                                                                                                                                                                                             \
  X(house_link, "staff portal", "院内页面")                                                                                                                                                                                                                                             \
  X(house_bad_place,                                                                                                                                                                                                                                                                    \
    "--pages takes a port of this computer (7080), or an address and a port for the staff portal (0.0.0.0:7443), not \"{0}\"",                                                                                                                                                          \
    "--pages 须为本机端口（7080），或供院内使用的地址和端口（0.0.0.0:7443），而不是“{0}”")                                                                                                                                                                                              \
  X(house_needs_address,                                                                                                                                                                                                                                                                \
    "--pages-certificate, --pages-key and --doctors are for the staff portal: give --pages an address, too, such as 0.0.0.0:7443",                                                                                                                                                      \
    "--pages-certificate、--pages-key 和 --doctors 用于院内页面：请为 --pages 加上地址，例如 0.0.0.0:7443")                                                                                                                                                                             \
  X(house_needs_certificate,                                                                                                                                                                                                                                                            \
    "the staff portal requires TLS: give --pages-certificate and --pages-key, the PEM files of a certificate that browsers trust. It must match the portal's host name, such as h1.example; get one from your hospital's certificate authority, or a public one such as Let's Encrypt", \
    "其他电脑只能通过 TLS 打开页面：请用 --pages-certificate 和 --pages-key 给出浏览器信任的证书（PEM 文件）。证书须对应打开页面所用的名称，例如 " "h1.example；可由医院自己的证书机构或 Let's Encrypt 等公共机构签发")                                                                 \
  X(house_place_taken, "cannot serve the web app at {0}: {1}", "无法在 {0} 提供页面：{1}")                                                                                                                                                                                              \
  X(warn_certificate_ends,                                                                                                                                                                                                                                                              \
    "the staff portal's certificate is valid until {0}, after which browsers will reject it: renew {1}. No restart is needed",                                                                                                                                                          \
    "院内页面的证书有效期至 {0}，此后浏览器将拒绝打开：请更新 {1}。无需重新启动")                                                                                                                                                                                                       \
  X(warn_certificate_unread,                                                                                                                                                                                                                                                            \
    "the staff portal's certificate cannot be read: {0}. The previous certificate stays in use until this is fixed",                                                                                                                                                                    \
    "无法读取院内页面的证书：{0}。在此之前，浏览器仍使用原来的证书")

// What is said of receipts, and of the page that shows both chains to everybody.
#define CADUCEUS_CHAIN_PHRASES(X)                                                                                                                          \
  /* A patient makes a receipt. */                                                                                                                         \
  X(receipt_not_made, "no receipt was made", "未能生成凭证")                                                                                               \
  X(receipt_saved, "{0} proves to anyone that the record is unchanged: caduceus verify {0} --genesis FILE, or any hospital's page /chain",                 \
    "{0} 可向任何人证明病历未被改动：caduceus verify {0} --genesis 文件，或任一医院的 /chain 页面")                                                        \
  X(receipt_may_lose, "No hospital has confirmed its block yet. Make another receipt in a few minutes: that one will be final.",                           \
    "所在区块尚未得到医院确认。请几分钟后再生成一份，届时长期有效。")                                                                                      \
  X(too_long_for_receipt, "{0} is longer than {1} MB: a receipt cannot be made for it", "{0} 超过 {1} MB：无法为其生成凭证")                               \
  /* What holds in a receipt. */                                                                                                                           \
  X(receipt_anchor_holds, "the hospitals: {0} signed block {1} of their chain, which confirms the public chain up to block {2}",                           \
    "医院：{0} 签署了共用链区块 {1}，确认公开链至区块 {2}")                                                                                                \
  X(receipt_no_anchor, "the hospitals: none has confirmed this block yet", "医院：尚无医院确认该区块")                                                     \
  X(receipt_block_holds, "the block: {0}, of {1}, has its proof of work", "区块：{0}，{1}，工作量证明有效")                                                \
  X(receipt_above_holds, "the chain: {0} more blocks lead from it to the confirmed one", "衔接：其后 {0} 个区块通向已确认的区块")                          \
  X(receipt_is_confirmed_block, "the chain: it is the confirmed block itself", "衔接：它就是已确认的区块")                                                 \
  X(receipt_other_block, "the chain: another block {0} is confirmed", "衔接：得到确认的是另一个区块 {0}")                                                  \
  X(receipt_proof_holds, "the inclusion proof: the record is in this block, by {0} of {1}", "位置：病历在该区块中，由 {1} 的 {0} 写入")                    \
  X(receipt_record_holds, "the record: its hash, with the salt, is the one in the block", "病历：其加盐哈希与区块中的一致")                                \
  X(receipt_not_looked_at, "{0}: not checked, since it depends on a check that failed", "{0}：未核对，因为它所依据的部分无效")                             \
  X(receipt_record, "the record", "病历")                                                                                                                  \
  X(receipt_proof, "the inclusion proof", "位置")                                                                                                          \
  X(receipt_block, "the block", "区块")                                                                                                                    \
  X(receipt_above, "the chain", "衔接")                                                                                                                    \
  X(receipt_anchor, "the hospitals", "医院")                                                                                                               \
  /* What does not, by the part of the file. */                                                                                                            \
  X(receipt_of_other_kind, "this is not a receipt, or it is incomplete", "这不是凭证，或内容不完整")                                                       \
  X(receipt_of_other_version, "the receipt has a newer format: upgrade this program", "凭证采用了更新的格式：请升级本程序")                                \
  X(receipt_of_other_committee, "the receipt was signed by a committee that this program does not know: upgrade it",                                       \
    "签名医院的组成与本程序所知不同：请升级")                                                                                                              \
  X(receipt_of_other_network, "the receipt and this genesis belong to different consortia", "凭证不属于此创世配置的联盟")                                  \
  X(receipt_anchor_fails, "the hospitals did not sign this", "医院签名无效")                                                                               \
  X(receipt_block_fails, "the block was changed, or has no proof of work", "区块已被改动，或没有工作量证明")                                               \
  X(receipt_above_fails, "the blocks do not lead to the one that the hospitals confirmed", "各区块未能通向医院所确认的区块")                               \
  X(receipt_proof_fails, "the record is not in this block", "病历不在该区块中")                                                                            \
  X(receipt_record_fails, "the record was changed, or its salt", "病历或盐值已被改动")                                                                     \
  /* What all of it comes to. */                                                                                                                           \
  X(receipt_holds, "The record is unchanged since the hospitals confirmed it, {0}.", "自医院于 {0} 确认以来，病历未被改动。")                              \
  X(receipt_is_open,                                                                                                                                       \
    "The record is unchanged, but its block is not final yet. Only a newer receipt can show whether the block stayed on the chain.",                       \
    "病历未被改动，但所在区块仍可能被取代。需用更新的凭证才能确定。")                                                                                      \
  X(receipt_is_lost,                                                                                                                                       \
    "The record is unchanged, but its block was dropped from the chain: this receipt does not show that the record is on the chain. Ask for a newer one.", \
    "病历未被改动，但所在区块已被取代：此凭证不能证明病历在链上。请索取更新的凭证。")                                                                      \
  X(receipt_fails, "This receipt proves nothing: {0}", "此凭证不能证明任何内容：{0}")                                                                      \
  /* The public door. */                                                                                                                                   \
  X(door_is_open, "public chain explorer", "向所有人公开的两条链")                                                                                         \
  X(door_has_wallet, "the wallet for patients' phones", "患者手机上的钱包")                                                                                \
  X(door_invites, "On a phone the patient needs only this link: {0}", "在手机上只需打开此链接：{0}")                                                       \
  X(door_wants_url, "\"{0}\" is not a valid public URL: write https://h1.example, without a path",                                                         \
    "“{0}”不是可供手机访问的地址：请写成 https://h1.example，不带路径")                                                                                    \
  X(door_cannot_open, "cannot start the public gateway at {0}: {1}", "无法开放 {0}：{1}")                                                                  \
  X(door_wants_place, "\"{0}\" is not an address of this computer: write 127.0.0.1:8080, 0.0.0.0:443 or [::]:443",                                         \
    "“{0}”不是本机地址：请写 127.0.0.1:8080、0.0.0.0:443 或 [::]:443")                                                                                     \
  X(chain_too_many, "too many requests come from your address: wait a moment", "您的地址请求过多：请稍候")                                                 \
  X(chain_not_here, "there is no such block here, or not any more", "此处没有这个区块，或已不再保留")                                                      \
  X(chain_search_for, "search for a block's number, a hash of 64 digits, or a hospital's name", "请搜索区块编号、64 位哈希值或医院名称")                   \
  X(chain_not_read, "the chains cannot be read just now: try again in a moment", "暂时无法读取链数据：请稍后再试")                                         \
  /* caduceus try. */                                                                                                                                      \
  X(try_chains, "both chains, open to everybody", "两条链，对所有人公开")

// What `caduceus try` says.
#define CADUCEUS_TRY_PHRASES(X)                                                                                               \
  X(try_begins, "A whole consortium begins on this computer: an authority, four hospitals, two chains, and invented people.", \
    "正在本机启动一个完整的联盟：注册机构、四家医院、两条链，以及虚构的人物。")                                               \
  X(try_hospitals, "the hospitals and both chains", "医院与两条链")                                                           \
  X(try_people, "patients and doctors, and their records", "患者、医生及其病历")                                              \
  X(try_pages, "their pages", "各自的页面")                                                                                   \
  X(try_step, "  {0} … {1} s", "  {0}……{1} 秒")                                                                               \
  X(try_ready, "Open these links in a browser:", "请在浏览器中打开：")                                                        \
  X(try_patient, "{0}, a patient", "患者{0}")                                                                                 \
  X(try_doctor, "{0}, an emergency doctor", "急诊科{0}")                                                                      \
  X(try_desk, "the admin console of {0}", "{0}管理台")                                                                        \
  X(try_then, "While you look, a doctor asks, the patient says yes, and an emergency happens: it appears by itself.",         \
    "浏览期间，会有医生提出请求、患者同意，还会发生一次急诊：页面会自动更新。")                                               \
  X(try_lived, "All of it has happened now. An emergency card and fingerprints for an emergency of your own: {0}",            \
    "以上均已发生。可用于自行模拟急诊的急救卡和指纹：{0}")                                                                    \
  X(try_keeps, "{0} keeps everything: the same command goes on with it.", "全部内容保存在 {0}：再次运行同一命令即可继续。")   \
  X(try_ends, "Ctrl-C ends it.", "按 Ctrl-C 结束。")                                                                          \
  X(try_busy, "the computer is busy, so this is tried again: {0}", "本机繁忙，正在重试：{0}")                                 \
  X(try_story_failed, "the story stopped: {0}", "情节中断：{0}")
