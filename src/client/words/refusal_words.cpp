// Has the sentences for people, by the reason's name. A sentence says what happened, and what to do.
#include <array>

#include "client/words/refusals.h"

namespace caduceus {
namespace {

// Sentences that several reasons share: what went wrong differs for programs only.
constexpr std::string_view damaged = "it is damaged, or another kind of file than is wanted: check which file you gave, or get it again";
constexpr std::string_view damaged_zh = "内容已损坏，或不是所需的文件：请检查所给的文件，或重新获取";
constexpr std::string_view wrong_keys = "the keys that came with it do not belong together: ask the enrolment authority for help";
constexpr std::string_view wrong_keys_zh = "其中的密钥彼此不符：请联系注册机构";
constexpr std::string_view no_contact = "the first contact with the other side went wrong: start it again";
constexpr std::string_view no_contact_zh = "与对方的首次联系未能完成：请重新开始";
constexpr std::string_view meddled =
    "somebody on the way has meddled with the connection, and it was ended: try again, and tell the hospital if it stays so";
constexpr std::string_view meddled_zh = "连接在途中遭到篡改，已被中止：请重试；若仍如此，请告知医院";
constexpr std::string_view clock_off = "the computer's clock is wrong: set it, then try again";
constexpr std::string_view clock_off_zh = "电脑的时间不准：请校准后重试";
constexpr std::string_view write_again = "the doctor's signature does not fit these records: write them again";
constexpr std::string_view write_again_zh = "医生的签名与这些病历不符：请重新写入";
constexpr std::string_view open_again = "the hospitals have no emergency request that fits: open the emergency again";
constexpr std::string_view open_again_zh = "各医院没有相符的急诊请求记录：请重新发起急诊";
constexpr std::string_view not_the_record = "what came is not the record that its doctor signed: do not use it, and tell the hospital";
constexpr std::string_view not_the_record_zh = "收到的内容不是医生签署的那份病历：请勿使用，并告知医院";
constexpr std::string_view busy = "too much is being done there just now: try again in a minute";
constexpr std::string_view busy_zh = "对方现在太忙：请一分钟后重试";
constexpr std::string_view changed_meanwhile = "the emergency index was changed from elsewhere just now: try again";
constexpr std::string_view changed_meanwhile_zh = "急诊病历目录刚刚在别处被更改：请重试";
constexpr std::string_view bad_import = "the file cannot be read as medical records: export it again from the program that made it";
constexpr std::string_view bad_import_zh = "无法将该文件读作病历：请从原程序重新导出";

constexpr auto words = std::to_array<RefusalWords>({
    // Files and texts.
    {"truncated", damaged, damaged_zh},
    {"trailing_bytes", damaged, damaged_zh},
    {"too_long", "it is too long, or another kind of file than is wanted: shorten the text, or check which file you gave",
     "内容太长，或不是所需的文件：请缩短文字，或检查所给的文件"},
    {"too_short", damaged, damaged_zh},
    {"unknown_value", "it is damaged, or made by a newer program than this one: get it again, or upgrade",
     "内容已损坏，或由更新的程序生成：请重新获取，或升级程序"},
    {"not_canonical", damaged, damaged_zh},
    {"identity_name", "a name has only a to z, 0 to 9, dots and hyphens: write it in small letters, without spaces",
     "名称只能含 a 到 z、0 到 9、点和连字符：请用小写字母，不要空格"},
    {"identity_version", damaged, damaged_zh},
    {"point_encoding", damaged, damaged_zh},
    {"point_not_on_curve", damaged, damaged_zh},
    {"point_not_in_group", damaged, damaged_zh},
    {"point_is_identity", damaged, damaged_zh},
    {"scalar_out_of_range", damaged, damaged_zh},
    {"scalar_is_zero", damaged, damaged_zh},
    {"gt_is_one", damaged, damaged_zh},
    {"sealed_invalid", "it was changed, is not whole, or is not meant for you: get it again from where it came",
     "内容被更改、不完整，或不是给您的：请从原处重新获取"},
    {"stream_truncated", "it ended too early: get it again", "内容不完整：请重新获取"},
    {"stream_after_last", damaged, damaged_zh},
    {"keystore_format", "this is no file of keys, or a newer program made it: check which file you gave, or upgrade",
     "这不是密钥文件，或由更新的程序生成：请检查所给的文件，或升级程序"},
    {"keystore_parameters", damaged, damaged_zh},
    {"keystore_passphrase", "wrong passphrase, or the file was changed: type it again, or take your backup",
     "口令错误，或文件已被更改：请重新输入口令，或使用备份"},
    {"wallet_backup", "this is not a backup of this wallet, or not the whole of it: take another file",
     "这不是此钱包的备份，或备份不完整：请换一个文件"},
    {"backup_older", "a newer backup of your wallet is kept there, from another phone or computer: try again, and both become one",
     "该医院存有您钱包较新的备份，来自另一部手机或电脑：请重试，两者将合并"},
    {"backups_full", "this hospital has no room for more backups: another one keeps yours",
     "该医院已无空间存放更多备份：将由另一家医院保管"},

    // Enrolment and accounts.
    {"parameters_inconsistent", wrong_keys, wrong_keys_zh},
    {"registration_proof", wrong_keys, wrong_keys_zh},
    {"issued_identity", wrong_keys, wrong_keys_zh},
    {"issued_partial_key", wrong_keys, wrong_keys_zh},
    {"issued_agreement_key", wrong_keys, wrong_keys_zh},
    {"issued_aggregate_key", wrong_keys, wrong_keys_zh},
    {"possession_invalid", wrong_keys, wrong_keys_zh},
    {"possession_of_sealing_key", wrong_keys, wrong_keys_zh},
    {"member_keys", "the keys in this public file are not those of whom it names: get it again from there",
     "该公开文件中的密钥与其所有者不符：请向本人或该机构重新索取"},
    {"token_unknown", "the enrolment authority does not know this invitation: ask who gave it to you for a new one",
     "注册机构不认识此邀请码：请向发给您的人索取新的"},
    {"token_expired", "the invitation has expired: ask who gave it to you for a new one", "邀请码已过期：请向发给您的人索取新的"},
    {"token_identity", "the invitation is for somebody else: use your own", "此邀请码属于他人：请使用您自己的"},
    {"token_used", "somebody has used this invitation: if it was not you, tell who gave it to you at once",
     "此邀请码已被使用：如果不是您本人，请立即告知发给您的人"},
    {"invitation_damaged",
     "something is missing of it, or was changed: copy all of it, from the first letter to the last, and nothing else",
     "内容不完整或被更改：请从头到尾完整复制，不要多也不要少"},
    {"invitation_version", "a newer program made it than this one: upgrade, and use it then", "它由更新的程序生成：请升级本程序后再使用"},
    {"identity_enrolled", "there are keys for this name already: to replace them, ask for an invitation with the next --version",
     "此名称已有密钥：如需更换，请索取下一个 --version 的邀请码"},
    {"certificate_request", wrong_keys, wrong_keys_zh},
    {"certificate_encoding", damaged, damaged_zh},
    {"certificate_name", damaged, damaged_zh},
    {"account_issued", "the enrolment authority gave out other keys than these: use the folder that you enrolled in last",
     "注册机构发放的不是这些密钥：请使用您最近一次注册的文件夹"},
    {"transaction_pkg", "another enrolment authority signed this account than the network's: give the right --pkg",
     "为此账户签名的不是本网络的注册机构：请给出正确的 --pkg"},
    {"account_taken", "somebody has registered under this name: if it was not you, tell the enrolment authority at once",
     "此名称已被登记：如果不是您本人，请立即告知注册机构"},
    {"account_unknown", "one of the people or hospitals in it is not registered yet: run caduceus register there first",
     "其中有人或医院尚未登记：请先在那里运行 caduceus register"},
    {"account_hospital", "this person belongs to another hospital: ask that one", "此人属于另一家医院：请联系那家医院"},
    {"patient_unknown", "the patient is not registered, or registered with other keys than her card's: ask her for a new card",
     "该患者尚未登记，或登记的密钥与就诊卡不符：请向患者索取新的就诊卡"},
    {"signature_other_key", "it was signed with other keys than are registered: do not trust it, and ask its owner for a new one",
     "签名所用的密钥并非登记的密钥：请勿信任，并向本人索取新的"},
    {"signature_invalid", "it was changed, or is not from whom it says: get it again from there",
     "内容被更改，或并非来自所称的人：请重新索取"},
    {"sender_other", "it was sent in somebody else's name: use the folder of the person whom it is about",
     "这是以他人名义发送的：请使用当事人自己的文件夹"},
    {"caller_other", "this is for somebody else to do: use the folder of the person whom it is about",
     "此操作只能由当事人进行：请使用当事人自己的文件夹"},

    // Doctors' licences.
    {"licence_device", "a device has a number from 0 to 15: choose another", "设备编号为 0 到 15：请换一个"},
    {"licence_parties", "a hospital gives a licence to a doctor: check both folders", "工作证由医院发给医生：请检查双方的文件夹"},
    {"licence_issuer", "another hospital signed the licence than it names: ask your hospital for a new one",
     "工作证上的医院与签发医院不符：请向您的医院索取新的"},
    {"licence_period", "the licence would end before it begins: choose a later end", "工作证的到期时间早于生效时间：请选择更晚的到期时间"},
    {"licence_not_yet_valid", "the licence begins later than now: check the computer's clock, or wait",
     "工作证尚未生效：请检查电脑时间，或稍后再试"},
    {"licence_expired", "the doctor's licence has expired: the hospital has to give a new one", "医生的工作证已过期：请医院签发新的"},
    {"request_licence", "the licence is another doctor's: use your own", "这是另一位医生的工作证：请使用您自己的"},
    {"doctor_revoked", "the hospital has withdrawn this doctor's licence: the hospital can say why, and reinstate it",
     "医院已收回该医生的工作证：请向医院了解原因或申请恢复"},
    {"revocation_licence", "this licence is another doctor's or hospital's: give the file that was made when the doctor was hired",
     "这是另一位医生或另一家医院的工作证：请给出聘用时生成的文件"},
    {"revocation_redundant", "it is so already: nothing is left to do", "目前已是如此：无需再操作"},
    {"revocation_expired", "the licence has expired, so it is of no use to anybody: nothing is left to do",
     "工作证已过期，不再有效：无需再操作"},

    // Signing records.
    {"slot_device", "a device has a number from 0 to 15: choose another", "设备编号为 0 到 15：请换一个"},
    {"slot_exhausted", "this device has signed as much as it may for now: try again in ten minutes",
     "此设备目前的签名次数已用完：请十分钟后重试"},
    {"slot_clock", clock_off, clock_off_zh},
    {"slot_epoch", clock_off, clock_off_zh},
    {"slot_waiting", "after a restored backup or a changed clock this device signs nothing for a while: try again in 20 minutes",
     "恢复备份或更改时间后，此设备暂时不能签名：请 20 分钟后重试"},
    {"slot_used", "these records were signed the same way as others before: write them again", "这些病历的签名与之前的重复：请重新写入"},
    {"aggregate_w_order", write_again, write_again_zh},
    {"aggregate_w_set", write_again, write_again_zh},
    {"aggregate_w_reused", write_again, write_again_zh},
    {"aggregate_invalid", write_again, write_again_zh},
    {"delivery_records", write_again, write_again_zh},
    {"upload_unknown", "the hospital did not get all of the records: send them again", "医院未收到全部病历：请重新发送"},
    {"upload_place", "the hospital did not get all of the records: send them again", "医院未收到全部病历：请重新发送"},
    {"signer_retired", "these keys were used in an unsafe way and are blocked for ever: ask the enrolment authority for new ones",
     "这些密钥因使用方式不安全已被永久停用：请向注册机构申请新的密钥"},

    // First contact of a patient with a hospital or a doctor.
    {"agreement_parties", no_contact, no_contact_zh},
    {"agreement_half", no_contact, no_contact_zh},
    {"agreement_peer", no_contact, no_contact_zh},
    {"agreement_mac", no_contact, no_contact_zh},
    {"agreement_state", "the first contact is not complete yet: both sides have to sync, then try again",
     "首次联系尚未完成：请双方先同步（sync），然后重试"},
    {"agreement_pinned",
     "the other side knows you from before, with keys that this folder does not have: restore your newest backup, or ask at the " "hospital's desk to be admitted anew",
     "对方以前认识您，但此文件夹中没有当时的密钥：请恢复最新的备份，或到医院窗口重新办理就诊登记"},
    {"agreement_unknown", "there was no first contact with this person yet: both sides have to sync, then try again",
     "尚未与此人建立联系：请双方先同步（sync），然后重试"},
    {"visit_unknown", "the patient has not been at this hospital yet: she has to visit it first",
     "患者尚未在该医院就诊：请患者先办理就诊登记"},
    {"readmission", "this is no patient of this hospital: check whose card it is", "此人不是本院患者：请核对就诊卡"},
    {"patient_name", "a patient has a name of 1 to 256 bytes, and was born on a day like 1950-03-02: check both",
     "患者姓名为 1 到 256 字节，出生日期形如 1950-03-02：请核对"},
    {"card_parties", "this is no patient's card, or it is damaged: ask the patient for a new one",
     "这不是患者的就诊卡，或已损坏：请向患者索取新的"},

    // Requests and consent.
    {"request_unknown", "there is no such request, or it was answered already: look at the list of requests",
     "没有此请求，或已经答复过：请查看请求列表"},
    {"session_server", meddled, meddled_zh},
    {"session_signature", meddled, meddled_zh},
    {"session_mixed", meddled, meddled_zh},
    {"session_reflected", meddled, meddled_zh},
    {"session_replayed", meddled, meddled_zh},
    {"session_reordered", meddled, meddled_zh},
    {"session_version", "this page and the hospital are of different versions: load the page anew",
     "本页面与医院的版本不一致：请重新加载页面"},
    {"session_certificate", "one side could not show who it is: check the date of this phone, then ask the hospital",
     "有一方无法证明身份：请检查手机日期，然后联系医院"},
    {"grant_unknown", "there is no such grant: look for its number in the list of grants", "没有此授权：请在授权列表中查找编号"},
    {"policy_parties", "a patient gives a grant to a doctor, for one hospital: check whom you named",
     "授权由患者发给医生，针对一家医院：请核对所填的人和医院"},
    {"policy_records", "choose from 1 to 256 records, each of them once", "请选择 1 到 256 份病历，每份只选一次"},
    {"policy_period", "the grant would end before it begins: choose a later end", "授权的到期时间早于生效时间：请选择更晚的到期时间"},
    {"policy_uses", "a grant is for 1 to 1,000 uses: choose another number", "授权可用 1 到 1,000 次：请换一个次数"},
    {"grant_factors", "the grant is damaged: ask the patient for a new one", "授权已损坏：请向患者重新申请"},
    {"grant_not_for_us", "the grant is for another doctor or hospital: choose one of your own",
     "此授权属于另一位医生或另一家医院：请选择您自己的授权"},
    {"grant_records", "the patient did not allow this record to be read: ask her for it", "患者未同意读取这份病历：请向患者申请"},
    {"grant_not_yet_in_force", "the patient allowed this from a later time on: try again then", "患者同意的时间尚未开始：请届时再试"},
    {"grant_expired", "the time that the patient allowed is over: ask her again", "患者同意的时间已过：请重新向患者申请"},
    {"grant_used_up", "the records were read as often as the patient allowed: ask her again", "已达到患者同意的读取次数：请重新向患者申请"},
    {"grant_revoked", "the patient has taken back her consent: ask her again if you need the records",
     "患者已撤回同意：如仍需要病历，请重新向患者申请"},
    {"grant_forged", "this grant is not from the patient: ask her for one", "此授权并非来自患者：请向患者申请"},
    {"request_time", clock_off, clock_off_zh},
    {"request_signature", "the grant was given to another doctor, or to another folder of yours: ask from the folder that got it",
     "此授权发给了另一位医生，或您的另一个文件夹：请在收到授权的文件夹中操作"},

    // Records.
    {"record_unknown", "there is no such record at this hospital: look for its number in the list of records",
     "该医院没有这份病历：请在病历列表中查找编号"},
    {"record_place", "records have numbers like 1.2: look for it in the list of records", "病历编号形如 1.2：请在病历列表中查找"},
    {"record_erased", "the hospital has erased this record for ever: ask for the others without it",
     "医院已永久删除这份病历：请只读取其他病历"},
    {"record_hash", not_the_record, not_the_record_zh},
    {"answer_records", not_the_record, not_the_record_zh},
    {"record_not_on_chain", "the record is not confirmed yet: try again in some minutes", "这份病历尚未得到确认：请几分钟后重试"},
    {"record-not-here", "the record is not confirmed yet: try again in some minutes", "这份病历尚未得到确认：请几分钟后重试"},
    {"answer_unknown", "the hospital has put these records away again: ask for them anew", "医院已收起这些病历：请重新请求"},
    {"note_records", "the words are about a record that is not this patient's, or not of this hospital: check its number",
     "所写内容涉及的病历不属于该患者或该医院：请核对编号"},
    {"access_log", "the hospital's list of who read your records does not continue what it showed before: ask the hospital why",
     "医院出示的访问记录与之前的不连贯：请向医院询问原因"},

    // Mail.
    {"letter_parties", "it is from, or for, somebody else than it says, and was not taken", "发件人或收件人与内容不符，未予接收"},
    {"letter_kind", "it is of a kind that its sender has no right to send, and was not taken", "发件人无权发送此类信件，未予接收"},
    {"mailbox_full", "the mailbox is full until its owner reads his mail: try again later", "对方信箱已满，需等其收取信件：请稍后重试"},

    // Emergencies.
    {"emergency_not_committed", open_again, open_again_zh},
    {"emergency_other_request", open_again, open_again_zh},
    {"emergency_parties", open_again, open_again_zh},
    {"emergency_used", "this emergency request was used as often as it may be: open the emergency again",
     "此急诊请求的使用次数已满：请重新发起急诊"},
    {"emergency_expired", "this emergency request is too old: open the emergency again", "此急诊请求已过期：请重新发起急诊"},
    {"emergency_marks", "a doctor opens the patient's emergency index with a scan of her, and then reads records: open it first",
     "须先扫描患者、打开其急诊病历目录，才能读取病历：请先打开目录"},
    {"emergency_limit", "this hospital has helped to open the patient's index as often as it may in a day: ask another hospital",
     "该医院今天协助打开此患者目录的次数已满：请联系另一家医院"},
    {"backing_unconfirmed", "your hospital wants your PIN for each emergency: try again, and type it",
     "您的医院要求每次急诊都输入 PIN：请重试并输入"},
    {"backing_limit", "you have opened as many emergencies as a doctor may in a day: ask a colleague, or your hospital",
     "您今天发起急诊的次数已满：请联系同事或您的医院"},
    {"backing_unknown", "your hospital does not wait for this emergency request any more: open the emergency again",
     "您的医院已不再等待此急诊请求：请重新发起急诊"},
    {"backing_other", "your hospital waits for another emergency request than this: open the emergency again",
     "您的医院等待的是另一个急诊请求：请重新发起急诊"},
    {"pin_taken", "the doctor has another PIN already: the hospital can reset it", "该医生已有另一个 PIN：可由医院重置"},
    {"template_unusable", "the scan shows too little: scan again", "扫描不够清晰：请重新扫描"},
    {"biometrics_differ", "the scan does not fit this patient: check that the card is hers, and scan again",
     "扫描与该患者不符：请确认就诊卡属于本人，并重新扫描"},
    {"keyslot_version", "a newer program made the patient's emergency key: upgrade this one", "患者的应急钥匙由更新的程序生成：请升级程序"},
    {"keyslot_key", "the patient's emergency key is damaged at this hospital: ask another one",
     "该医院保管的应急钥匙已损坏：请联系另一家医院"},
    {"keyslot_other", "this hospital keeps an old emergency key of the patient's: ask another one",
     "该医院保管的是旧的应急钥匙：请联系另一家医院"},
    {"keyslot_unknown", "no emergency key of this patient is kept here: she makes one by enrolling a scan of herself",
     "此处没有该患者的应急钥匙：需由患者本人登记扫描后生成"},

    // The patient's emergency index.
    {"index_entry_padding", damaged, damaged_zh},
    {"index_version", changed_meanwhile, changed_meanwhile_zh},
    {"index_entry_unknown", changed_meanwhile, changed_meanwhile_zh},
    {"call_number", changed_meanwhile, changed_meanwhile_zh},
    {"index_limit", "the emergency index is full: publish fewer records or keywords", "急诊病历目录已满：请减少发布的病历或关键词"},
    {"index_holders", "from 1 to 16 hospitals can keep an emergency key: name each of them once",
     "应急钥匙可由 1 到 16 家医院保管：每家只写一次"},

    // Disputes.
    {"dispute_request", "there was no such emergency: look for its number in the list of accesses",
     "没有此次急诊访问：请在访问列表中查找编号"},
    {"dispute_repeated", "you have disputed this already: nothing is left to do", "您已对此提出过争议：无需再操作"},
    {"dispute_unknown", "there is no such dispute: look for its number in the list of disputes", "没有此争议：请在争议列表中查找编号"},
    {"dispute_hospital", "another hospital backed this emergency, and has to answer: ask that one",
     "此次急诊由另一家医院担保，应由其答复：请联系那家医院"},
    {"dispute_answered", "the dispute was answered before, and the first answer counts: nothing is left to do",
     "此争议已答复过，以首次答复为准：无需再操作"},

    // What the hospitals record together.
    {"sup_behind", "this hospital has lost touch with the others, and gives out nothing meanwhile: try again in some minutes",
     "该医院与其他医院暂时失去联系，其间不提供病历：请几分钟后重试"},
    {"transaction_parties", "this is not for people of your role to do: check whose folder you gave",
     "您的身份不能进行此操作：请核对所给的文件夹"},
    {"transaction_known", "this was recorded before: nothing is left to do", "此事已有记录：无需再操作"},
    {"transaction_time", clock_off, clock_off_zh},
    {"pool_known", "this was sent before, and is being recorded: wait a minute", "此前已发送，正在记录中：请等一分钟"},
    {"pool_full", busy, busy_zh},
    {"pool_share", "too much of what you sent waits to be recorded: try again in some minutes",
     "您发送的内容仍有太多等待记录：请几分钟后重试"},
    {"hospital_busy", busy, busy_zh},
    {"busy", busy, busy_zh},
    {"dropped", "it waited too long and was not recorded: try again", "等待时间过长，未被记录：请重试"},
    {"older-release", "a hospital still runs release 0.1.0, which cannot follow a change of members: upgrade it first",
     "仍有医院在运行 0.1.0 版，无法跟随成员变更：请先为其升级"},
    {"no-commit-yet", "the network has only just begun: try again in a minute", "网络刚刚启动：请一分钟后重试"},
    {"block-not-here", "this node does not have that block: check its height, or ask another node",
     "此节点没有该区块：请核对高度，或询问另一个节点"},
    {"no-network-file", "the hospital cannot read one of its own files: tell its desk, and try again later",
     "该医院无法读取自己的一个文件：请告知其服务台，稍后重试"},
    {"authority-failed", "the enrolment authority cannot write to its disk: tell its operator, and try again later",
     "注册机构无法写入磁盘：请告知其管理员，稍后重试"},
    {"genesis_hospital", "a hospital is named twice, or is none: give each hospital's public file once",
     "有医院重复，或并非医院：每家医院的公开文件只给一次"},

    // Members.
    {"seat_signer", "the consortium does not know this hospital by the key that signed: see caduceus hospital members",
     "签名所用的密钥不是本院在联盟中的现行密钥：见 caduceus hospital members"},
    {"seat_taken", "the consortium has had this name or key before: a newcomer enrols under another name",
     "联盟中曾有过此名称或密钥：新成员须以另一个名称注册"},
    {"seat_unknown", "that hospital is no member: see caduceus hospital members", "该医院不是成员：见 caduceus hospital members"},
    {"seat_too_few", "too few members would be left: admit another hospital first", "剩余成员将会过少：请先接纳另一家医院"},
    {"hospital_gone", "the hospital has left the consortium: its patients' records are at its successor",
     "该医院已退出联盟：其患者的病历由接收医院保管"},
    {"handover_unwanted", "it has not agreed to keep these records: ask its operator for caduceus hospital take-over",
     "对方尚未同意保管这些病历：请其管理员执行 caduceus hospital take-over"},

    // Import.
    {"json_structure", bad_import, bad_import_zh},
    {"json_depth", bad_import, bad_import_zh},
    {"fhir_resource", bad_import, bad_import_zh},
    {"fhir_size", "the file has more than 64 MiB: export it in parts", "文件超过 64 MiB：请分批导出"},
    {"fhir_resources", "the file has more than 50,000 entries: export it in parts", "文件超过 50,000 个条目：请分批导出"},
    {"fhir_records", "the records come to more than 256 MiB: export them in parts", "病历总计超过 256 MiB：请分批导出"},
    {"media_type", "the file's type has characters other than plain letters: write one like text/plain",
     "文件类型含有不允许的字符：请写成 text/plain 这样的形式"},
});

}  // namespace

std::span<const RefusalWords> all_refusal_words() { return words; }

}  // namespace caduceus
