// The apps' wording of those errors and warnings whose own text is for a terminal, by code. A refusal's code is its name, and any
// other code is the English pattern. {0}, {1}, … are the message's values.
import type { Text } from "./table.ts";

export const table: Record<string, Text> = {
  // Signing in, and keys.
  keystore_passphrase: [
    "the password is wrong, or the file was changed: type it again, or use your backup",
    "密码错误，或文件已被改动：请重新输入，或使用备份",
  ],
  "cannot open the keystore {0}: {1}": ["your keys could not be unlocked: {1}", "无法解锁您的密钥：{1}"],
  "a passphrase must have at least {0} characters: use several words": [
    "a password must have at least {0} characters: use several words",
    "密码至少需要 {0} 个字符：建议使用多个词语",
  ],
  "the passphrase is too short: use at least {0} characters, ideally several words that are hard to guess": [
    "the password is too short: use at least {0} characters, ideally several words that are hard to guess",
    "密码太短：请至少使用 {0} 个字符，最好是几个难以猜到的词语",
  ],
  "the browser wallet cannot do this: use the program on a computer": [
    "this app cannot do this: use Caduceus on a computer",
    "本应用不支持此操作：请在电脑上使用 Caduceus",
  ],
  "this invitation is for a doctor: use it with caduceus doctor start": [
    "this invitation is for a doctor: ask the front desk for a patient's invitation",
    "这是给医生的邀请：请向服务台索取患者邀请",
  ],
  "this invitation is for a patient: use it with caduceus patient start": [
    "this invitation is for a patient: ask your hospital for a doctor's invitation",
    "这是给患者的邀请：请向医院索取医生邀请",
  ],
  "ALARM: the account of {0} on SUP has keys that are not yours. Somebody has registered in your name: tell the authority's operator and the hospitals":
    [
      "ALARM: somebody has registered in your name with other keys: tell your hospital at once",
      "警报：有人用其他密钥冒用您的名义注册：请立即告知医院",
    ],
  "linking to {0} …": ["Connecting to your hospital …", "正在连接您的医院……"],
  "SUP refused the account": ["the hospitals refused the account", "各医院拒绝开立此账户"],
  "SUP refused it": ["the hospitals refused it", "各医院拒绝了此操作"],
  "SUP has no account for {0}": ["{0} is not registered yet: try again in a minute", "{0}尚未注册：请过一分钟再试"],
  account_unknown: [
    "one of the people or hospitals involved is not registered yet: try again when they have finished setting up",
    "有关人员或医院尚未注册：请待其完成设置后重试",
  ],
  "{0} If both are the same person, run caduceus patient use-code with --yes. Another person needs their own --dir.": [
    "{0} Go on only if both are the same person.",
    "{0}请确认两者是同一个人后再继续。",
  ],
  name_replaced: [
    "these keys were replaced: use the app on your new device. If you did not replace them, go to the hospital's front desk",
    "此密钥已被更换：请使用新设备上的应用。如非本人更换，请前往医院服务台",
  ],
  "{0} knows you by keys that this wallet has lost: restore a newer backup, or go to its front desk with your identity card": [
    "{0} knows you by keys that this app has lost: restore a newer backup, or go to its front desk with your identity card",
    "本应用已丢失您在{0}登记的密钥：请恢复较新的备份，或携带身份证件前往其服务台",
  ],
  agreement_pinned: [
    "the other side knows you by earlier keys: restore your latest backup, or ask the hospital's front desk for a new code",
    "对方登记的是您以前的密钥：请恢复最新的备份，或向医院服务台索取新的邀请码",
  ],
  agreement_state: ["the two apps are still connecting: keep both open, then try again", "双方的应用仍在建立联系：请都保持打开，然后重试"],
  agreement_unknown: [
    "the two apps have not connected yet: keep both open, then try again",
    "双方的应用尚未建立联系：请都保持打开，然后重试",
  ],
  mailbox_full: [
    "the recipient's mailbox is full until they open their app: try again later",
    "对方的信箱已满，需等其打开应用：请稍后重试",
  ],

  // Backups.
  wallet_backup: [
    "this is not a backup of your account, or it is incomplete: choose another file",
    "这不是您账户的备份，或文件不完整：请选择其他文件",
  ],
  backup_older: [
    "the hospital has a newer backup from another of your devices: try again to merge the two",
    "医院存有您另一台设备的较新备份：请重试以合并两者",
  ],
  "if this computer is lost, you will lose access to your records at that hospital. Make a backup now: caduceus patient backup --dir {0} --out FILE":
    [
      "if this computer is lost, you will lose access to your records at that hospital: make a backup now, under Account",
      "如果这台电脑丢失，您将无法查看在该医院的病历：请立即到“账户”中备份",
    ],
  "the backup was not brought up to date: {0}. Run caduceus patient backup --dir {1} --out FILE": [
    "the backup was not brought up to date: {0}. Make a new one under Account",
    "备份未能更新：{0}。请到“账户”中重新备份",
  ],
  "{0} entries did not fit in your recovery backup: make one in a file, too (caduceus patient backup)": [
    "{0} entries did not fit in your recovery backup: also save a backup file, under Account",
    "有 {0} 项内容未能存入恢复备份：请到“账户”中另存一份备份文件",
  ],
  "your wallet has no recovery backup: make one in a file (caduceus patient backup)": [
    "you have no recovery backup: save a backup file, under Account",
    "您还没有恢复备份：请到“账户”中保存备份文件",
  ],
  "no hospital has accepted your newest backup; the wallet will try again:": [
    "no hospital has accepted your newest backup; the app will try again:",
    "尚无医院收下您的最新备份，应用会自动重试：",
  ],
  "only one hospital has your newest backup; the wallet will keep trying to store a second copy:": [
    "only one hospital has your newest backup; the app will keep trying to store a second copy:",
    "只有一家医院存有您的最新备份，应用会继续尝试保存第二份：",
  ],
  "{0} has not started resending your records; the wallet will ask again": [
    "{0} has not started resending your records; the app will ask again",
    "{0}尚未开始重新发送您的病历，应用会再次请求",
  ],
  "this recovery code was replaced by a newer one: use that, or ask for one with caduceus patient recovery": [
    "this recovery code was replaced: use the newer one, or ask the hospital's front desk",
    "此恢复码已被更换：请使用新的恢复码，或咨询医院服务台",
  ],
  "the recovery code has {0} characters, and should have {1}": [
    "the recovery code has {0} characters, and should have {1}: compare it with your recovery sheet",
    "恢复码应有 {1} 个字符，您输入了 {0} 个：请与保存的恢复码核对",
  ],
  "a hospital's address is needed: give any hospital's with --at, like h1.example:7013": [
    "a hospital's address is needed: it is on your recovery sheet",
    "需要填写医院地址：请查看保存恢复码的那张纸",
  ],
  "your wallet was found, and is being restored …": ["Your account was found, and is being restored …", "已找到您的账户，正在恢复……"],

  // Records.
  "the hospital could not read some of them; the next sync tries again": [
    "the hospital could not read some of them; the app will try again",
    "医院未能读取其中一部分，应用会自动重试",
  ],
  "nothing was fetched yet: run this again without --offline": [
    "nothing has been loaded yet: keep the app open and online",
    "尚未加载任何内容：请保持应用打开并联网",
  ],
  "the status of your records on the chain could not be looked up: {0}": [
    "your newest records could not be confirmed yet: {0}",
    "暂时无法确认您的最新病历：{0}",
  ],
  "waiting for the chain to confirm it": ["Waiting for the hospitals to confirm it", "正在等待各医院确认"],
  "not all records are on the chain yet: the next sync will continue": [
    "not all records are confirmed yet: keep the app open",
    "部分病历尚未确认：请保持应用打开",
  ],
  "{0} is longer than {1} MB: save it with caduceus patient read --record {0} --out FILE": [
    "this record is larger than {1} MB, and cannot be shown here: the technical details say how to save it",
    "此病历超过 {1} MB，无法在此显示：保存方法请见技术详情",
  ],
  record_unknown: [
    "the hospital has no such record: go back to the list of records, and choose again",
    "医院没有这份病历：请返回病历列表重新选择",
  ],
  "The file includes sensitive records: {0}. Leave them out with --proposed.": [
    "The file includes sensitive records: {0}. Check who will see it.",
    "文件包含敏感病历：{0}。请留意谁会看到它。",
  ],
  "the answer that {0} sent you differs from the one it recorded for this dispute on the hospitals' chain": [
    "the answer that {0} sent you differs from the one that it registered with the other hospitals: ask it why",
    "{0}发给您的答复与其向各医院登记的不一致：请向该医院询问原因",
  ],
  "{0} sent an invalid chain of records, and will not be asked again: {1}": [
    "{0} sent a false proof of your records, and will not be asked again: {1}",
    "{0}发来的病历证明有误，今后不再向其查询：{1}",
  ],

  // Sharing.
  "no record is chosen: name some with --records": ["choose at least one record", "请至少选择一份病历"],
  "{0} Name the records with --records.": ["{0} Choose the records yourself.", "{0}请自行选择病历。"],
  "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Include them with --add, or confirm with --without-updates.":
    [
      "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Include them, or confirm your choice.",
      "缺少{0}，医生会看到过时的信息，例如已停用的药物。请一并选上，或确认您的选择。",
    ],
  "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Confirm with --without-updates.": [
    "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Keep sharing them, or confirm your choice.",
    "缺少{0}，医生会看到过时的信息，例如已停用的药物。请继续共享，或确认您的选择。",
  ],
  "this request is for a period with an end, so it cannot follow: leave out --follow": [
    "this request is for a period with an end: share without later records",
    "此请求的时间段已有截止日期：请不要包含今后的病历",
  ],
  "you have excluded or left out each hospital: name those to follow with --hospitals": [
    "you have hidden or left out every hospital: choose one, or share without later records",
    "所有医院都已被隐藏或排除：请选择一家，或不包含今后的病历",
  ],
  "New records at {0} are not shared, not even allergies, because they could name something that you keep private. To share them, use --tell-hospitals.":
    [
      "New records at {0} are not shared, not even allergies, because they could name something that you keep private.",
      "{0}的新病历（包括过敏记录）不会共享，因为其中可能提到您保密的内容。",
    ],
  "this grant does not follow: give a new one with --follow": [
    "this consent does not include later records: share again, and include them",
    "此授权不包含今后的病历：请重新共享并选上",
  ],
  "which offer? Give its id: caduceus patient offers shows them": [
    "this suggestion is no longer open: go back to Home",
    "此建议已失效：请返回首页",
  ],
  "which request? Give its number: caduceus patient requests shows them": [
    "this request is no longer open: go back to Home",
    "此请求已失效：请返回首页",
  ],
  "which grant? Give its number: caduceus patient grants shows them": [
    "this consent was not found: go back to the list, and choose again",
    "未找到此授权：请返回列表重新选择",
  ],
  grant_unknown: ["this consent was not found: go back to the list, and choose again", "未找到此授权：请返回列表重新选择"],
  "the revocation is not confirmed yet: the next sync asks the hospital to confirm it": [
    "the hospital has not confirmed that sharing has stopped, so the doctor may still read these records: keep the app open until it has",
    "医院尚未确认停止共享，医生可能仍可查看这些病历：请保持应用打开，直到确认为止",
  ],
  "{0} has to ask you once (caduceus doctor ask), and you both sync: from then on you can share records without a request": [
    "{0} has to send you one request first: show them your check-in code",
    "需要{0}先向您发送一次请求：请向其出示您的就诊码",
  ],
  "the time that the doctor asked for is over: set a duration with --hours": [
    "the time that the doctor asked for is over: choose how long to share",
    "医生请求的期限已过：请选择共享多久",
  ],
  "{0} no longer works at {1}. If you still want to grant this, add --yes": [
    "{0} no longer works at {1}: check with that hospital before you share",
    "{0}已不在{1}工作：共享前请先向该医院核实",
  ],

  // The patient's emergency access.
  "{0} To exclude it anyway, add --yes.": ["{0} Confirm if you still want to hide it.", "{0}如仍要隐藏，请确认。"],
  "your emergency index is newer than this wallet, so the card shown here may be cancelled: use the device that changed it, or make a new card or enrol your biometrics again":
    [
      "emergency access was changed on another device, so the card shown here may be cancelled: use that device, or make a new card",
      "紧急访问已在另一台设备上更改，此处的急救卡可能已作废：请使用那台设备，或重新制卡",
    ],
  "waiting for the chain: {0} of your records are not in your emergency index yet": [
    "Adding records for emergencies: {0} left",
    "正在添加急救时可用的病历：还剩 {0} 份",
  ],
  "you have no emergency index yet: run caduceus patient biometrics enrol first": [
    "emergency access is not set up: make an emergency card first",
    "尚未设置紧急访问：请先制作急救卡",
  ],
  "only {0} hospitals have the lock of your index, and {1} are needed; sync again when more of them answer: {2}": [
    "emergency access needs {1} hospitals, and only {0} have confirmed it; the app will try again: {2}",
    "紧急访问需要 {1} 家医院确认，目前只有 {0} 家，应用会自动重试：{2}",
  ],
  "neither this wallet nor a hospital that answers has the lock of your index: sync later, or enrol your biometrics again": [
    "no hospital that answers has your emergency key: try again later, or set up emergency access again",
    "能连接的医院都没有您的急救密钥：请稍后重试，或重新设置紧急访问",
  ],
  "your current emergency access setup cannot be carried over, because it is of an older kind or no hospital that answers has it: try later, or choose to replace it (--replace)":
    [
      "your emergency access cannot be carried over, because it is of an older kind or no hospital that answers has it: try later, or replace it",
      "现有的紧急访问版本较旧，或能连接的医院都没有保存，因此无法沿用：请稍后重试，或将其替换",
    ],
  "name at least one hospital with --holder": ["add a hospital first", "请先添加一家医院"],
  "Not active yet: it takes a few minutes. Sync until this line is gone.": [
    "Not active yet: keep the app open for a few minutes.",
    "尚未生效：请让应用保持打开几分钟。",
  ],
  "Not confirmed yet by {0}: there a cancelled card may still work, and your choice about being found does not apply yet. Sync again later.":
    [
      "Not confirmed yet by {0}: there a cancelled card may still work, and your choice about being found does not apply yet. Open the app again later.",
      "{0}尚未确认：已作废的急救卡在那里可能仍然有效，您对查找方式的选择也尚未生效。请稍后再打开应用。",
    ],
  "your emergency card was made on another device: show it there, or make a new one with --new": [
    "your emergency card was made on another device: show it there, or replace the card",
    "您的急救卡是在另一台设备上制作的：请在那台设备上查看，或更换急救卡",
  ],

  // Doctors.
  "a parent or guardian may read this confidential record: to release it anyway, add --to-representative": [
    "a parent or guardian may read this confidential record: ask the patient before you release it",
    "家长或监护人可能看到这份保密病历：发布前请先征求患者意见",
  ],
  "{0} — --yes writes them anyway, --only chooses some of an import's records, --patient-name sets the patient's name": [
    "{0}. Check the patient before you go on",
    "{0}。请核对患者后再继续",
  ],
  "give --from and --to as 2020, 2020-03 or 2020-03-15, with --from not after --to": [
    "the period ends before it begins, or a date is wrong: check both dates",
    "结束日期早于开始日期，或日期有误：请检查",
  ],
  "records that had missed the deadline of MED were signed again: {0}": [
    "records that were not registered in time were signed again: {0}",
    "未能及时登记的病历已重新签名：{0}",
  ],
  "you have no PIN registered with {0}, which requires one for emergency access: choose one now (caduceus doctor pin)": [
    "you have no PIN registered with {0}, which requires one for emergency access: choose one now",
    "您尚未在{0}登记 PIN，紧急访问时必须使用：请立即设置",
  ],
  "your backup had no PIN for emergency access. If you had set one, {0} must reset it (caduceus hospital reset-pin --doctor {1}). Then choose a PIN (caduceus doctor pin)":
    [
      "your backup had no PIN for emergency access. If you had set one, {0} must reset it. Then choose a PIN",
      "您的备份中没有紧急访问的 PIN。如曾设置过，须先由{0}重置，再设置新的 PIN",
    ],
  "a PIN is required for emergency access: {0}": ["a PIN is required for emergency access: enter yours", "紧急访问需要 PIN：请输入"],
  "{0}. Choose a PIN: run caduceus doctor pin": [
    "your hospital requires a PIN for each emergency, and has none for you. Choose a PIN first",
    "您的医院要求每次紧急访问都输入 PIN，但尚无您的 PIN。请先设置 PIN",
  ],
  "{0}: caduceus hospital reset-pin --doctor {1}": ["{0}. That is done in the admin console", "{0}。此操作在管理控制台中完成"],
  "these records are not verified, since no MED node answers: {0}": ["these records are not verified: {0}", "这些病历未经核验：{0}"],
  "the patient has no index on MED": [
    "the patient has not set up emergency access: phone their hospital",
    "患者尚未设置紧急访问：请致电其就诊医院",
  ],
  "which records? --all, --keyword, or --records h2:1.1": ["choose at least one record", "请至少选择一份病历"],
  "at most 4,096 records at once: choose with --only": [
    "at most 4,096 records can be added at once: choose fewer",
    "一次最多添加 4,096 份病历：请减少数量",
  ],
  "{0} is FHIR, which has titles, dates and keywords of its own: leave out --title, --date and --keyword": [
    "{0} has titles, dates and keywords of its own: leave those fields empty",
    "{0}自带标题、日期和关键词：请将这些栏留空",
  ],
  "{0} is not one of your known patients: caduceus doctor patients lists them": [
    "this is not one of your patients yet: scan their check-in code",
    "此人还不在您的患者列表中：请扫描其就诊码",
  ],
  "{0} MB of signed records are still waiting to be sent: run caduceus doctor sync": [
    "{0} MB of signed records are still waiting to be sent: keep Caduceus running",
    "还有 {0} MB 已签名的病历等待发送：请保持 Caduceus 运行",
  ],
  "a file cannot replace a record that was typed: repeat the command that wrote it, with --corrects {0}": [
    "a file cannot replace a record that was typed: open the record in the timeline, and choose Correct",
    "填写表单生成的病历不能用文件取代：请在时间线中打开该病历，选择“更正”",
  ],
  "a correction must be a single record, but there are {0}: choose with --only": [
    "a correction must be a single record, but there are {0}: choose one",
    "更正只能是一份病历，现有 {0} 份：请选择其中一份",
  ],
  "{0} is not a record that you wrote for this patient: caduceus doctor written lists them": [
    "you did not write this record for this patient: ask its author",
    "这份病历不是您为该患者书写的：请联系其作者",
  ],
  "--date {0} is not a date: write 2023, 2023-05 or 2023-05-17": [
    "{0} is not a date: write it like 2023-05-17",
    "{0} 不是有效日期：请写成 2023-05-17",
  ],
  "give the emergency card with --card, or the patient and --scan": [
    "scan the emergency card, or find the patient and scan their finger",
    "请扫描急救卡，或查找患者后采集指纹",
  ],
  "say which finger was scanned (--finger). The patient has set up: {0}": [
    "choose which finger was scanned. The patient has set up: {0}",
    "请选择采集的是哪根手指。患者已设置：{0}",
  ],

  // The admin console.
  "--{0} cannot be {1}: write a date like 1950-03-02 or 2 Mar 1950": [
    "“{1}” is not a clear date: write it like 1950-03-02",
    "无法确定“{1}”是哪一天：请写成 1950-03-02",
  ],
  order_objected: [
    "the patient's app has objected: check with the patient before you approve",
    "患者已在应用中提出异议：批准前请先向患者核实",
  ],
  identity_enrolled: [
    "somebody at this or another hospital already signs in under this name: add a given name or an initial",
    "本院或其他医院已有人使用此登录名：请加上名字或首字母",
  ],
  seat_signer: ["this is not the hospital's current signing key: check the list of members", "这不是本院当前的签名密钥：请查看成员列表"],
  seat_unknown: ["that hospital is not a member: check the list of members", "该医院不是成员：请查看成员列表"],
  seat_holds_shares: [
    "too few hospitals would be left that hold shares of the master secrets: start those that are down, then try again",
    "持有主密钥份额的医院将会不足：请启动停机的医院后重试",
  ],
  "this hospital is not a voting member of the consortium yet: see caduceus hospital apply": [
    "this hospital is not a voting member yet: its operator has to apply first",
    "本院还不是有表决权的成员：须先由运维人员提出申请",
  ],
  "ask the newcomer's operator for the fingerprint of the application, by phone, and give it with --fingerprint": [
    "phone the newcomer's operator for the fingerprint of the application, and enter it",
    "请致电新成员的运维人员，询问申请的指纹并输入",
  ],
  "there is no application from {0}: the first member that approves gives its file with --application": [
    "there is no application from {0}: the first member that approves has to choose its file",
    "没有{0}的申请：第一个批准的成员须选择其申请文件",
  ],
  "nothing has changed within a minute: is the hospital's node running and in sync? caduceus hospital members shows when it is done": [
    "nothing has changed within a minute: check the hospital's status, and look at the list of members later",
    "一分钟内没有变化：请检查本院的运行状态，稍后再查看成员列表",
  ],
  handover_unwanted: [
    "the other hospital has not agreed to take over these records: ask its operator",
    "对方医院尚未同意接管这些病历：请联系其运维人员",
  ],
  "The licence is valid, but the doctor's name was not published. Enter it again when the hospital's node is running. Use caduceus hospital name-doctor: {0}":
    [
      "The licence is valid, but the doctor's name was not published. Enter it again later: {0}",
      "工作证有效，但医生姓名未能发布。请稍后重新填写：{0}",
    ],
  "{0} has licences for these computers: {1}. Choose one with --device: an existing number renews that licence, and a new number adds a computer":
    [
      "{0} has licences for these computers: {1}. Choose one of them to renew it, or a new number to add a computer",
      "{0}在这些电脑上有许可：{1}。选择已有编号可续期，选择新编号可添加电脑",
    ],
  "this hospital has issued no licence to a doctor named {0}: caduceus hospital doctors lists them": [
    "this hospital has issued no licence to {0}: check the list of doctors",
    "本院未向{0}签发许可：请查看医生列表",
  ],
  "the licence of {0} is already valid until {1}: to extend it, give more --days": [
    "the licence of {0} is already valid until {1}: choose more days to extend it",
    "{0}的许可已有效至 {1}：如需延长，请增加天数",
  ],
  "{0} does not match exactly one record: look it up with caduceus hospital records": [
    "this record was not found: search for it again",
    "未找到这份病历：请重新搜索",
  ],
  "this was sent but not confirmed, so it may still take effect. Check the result before you repeat it: {0}": [
    "this was sent but not confirmed, so it may still take effect. Check the result before you repeat it",
    "操作已提交，但尚未得到确认，仍可能生效。请先查看结果，再决定是否重试",
  ],
  '"{0}" does not match exactly one dispute: caduceus hospital disputes lists them': [
    "this dispute was not found: go back to the list",
    "未找到此异议：请返回列表",
  ],
  '"{0}" does not identify an open report: see caduceus hospital error-reports': [
    "this report is no longer open: go back to the list",
    "此报告已处理：请返回列表",
  ],
  "a doctor needs a --name; a patient's is generated at random": ["enter the doctor's account name", "请填写医生的账户名"],
  "this name is reserved for the hospital's own signing keys: choose another --name": [
    "this name is reserved for the hospital: choose another",
    "此名称为医院保留：请换一个",
  ],
  "a representative needs a name of at most 128 bytes, and --relationship": [
    "enter the representative's name and relationship, and shorten a very long name",
    "请填写代理人的姓名和关系，姓名不宜过长",
  ],
  "say with --reason how you identified the patient, in at most 256 bytes": [
    "say briefly how you identified the patient",
    "请简要说明如何核实了患者身份",
  ],
  "the name differs from the registered patient's: check the number, which may be a twin's, or record a new name with caduceus hospital name-patient":
    [
      "the name differs from the registered patient's: check the number, which may be a twin's, or record the new name first",
      "姓名与登记的患者不符：请核对病历号（可能是其双胞胎的），或先登记新姓名",
    ],
  "this number's system is not declared: an operator declares it with caduceus hospital identifiers": [
    "this kind of number is not set up: ask the operator",
    "尚未设置此类编号：请联系运维人员",
  ],
  "A restore has cancelled the erasure of these records, so doctors can read them again: {0}. Where it still applies, order it again with caduceus hospital erase --record":
    [
      "A restore from a backup has cancelled the erasure of these records, so doctors can read them again: {0}. Ask the operator to order those that still apply again.",
      "从备份恢复后，以下病历的删除申请已被取消，医生又可以查看：{0}。如仍需删除，请联系运维人员重新申请。",
    ],
  "{0} Invite the same person with --patient, or add --yes if this is somebody else": [
    "{0} Try again to choose between the two.",
    "{0}请重试，以确认是否为同一人。",
  ],
  "--number needs --known-as or --patient": ["enter the patient's name with the number", "填写病历号时请同时填写患者姓名"],

  // The console's warnings. Their commands are in the technical details.
  "A passphrase alone is enough to sign in to the staff portal. Once all staff have security keys, start the node with --security-keys required.":
    [
      "A passphrase alone is enough to sign in to the staff portal. Once all staff have security keys, the operator should require them.",
      "目前仅凭口令即可登录员工门户。全体员工都有安全密钥后，运维人员应将其设为必需。",
    ],
  "These accounts have no role, and can still act without approval: {0}. Give each a role: caduceus hospital clerk --dir DIR --name NAME --role clerk":
    [
      "These accounts have no role, and can still act without approval: {0}. The operator should give each a role.",
      "这些账户没有角色，仍可不经批准执行操作：{0}。运维人员应为其分配角色。",
    ],
  "SUP has stopped, so this restored hospital's wait cannot end. Start any hospital that is down. If several were restored at the same time, run at each of them: caduceus hospital resume --survivor NAME, naming every hospital that kept its disk.":
    [
      "The hospitals' shared log has stopped, so this restored hospital's wait cannot end. Start any hospital that is down. If several were restored at the same time, follow the technical details.",
      "医院共用日志已停止，恢复后的本院无法结束等待。请启动停机的医院。如有多家医院同时恢复，请按技术详情操作。",
    ],
  "This machine's clock jumped {0} s ahead, and SUP does not follow it. Correct the clock. Only if {1} is the right time, run: caduceus hospital accept-clock":
    [
      "This machine's clock jumped {0} s ahead, and the other hospitals do not follow it. Correct the clock.",
      "本机时钟向前跳了 {0} 秒，其他医院不会跟随。请校正时钟。",
    ],
  "This machine's clock is {0} s behind that of the other hospitals: set it. If it is right and SUP's time ran ahead, run this at each hospital: caduceus hospital accept-clock":
    [
      "This machine's clock is {0} s behind that of the other hospitals: set it. If it is right, follow the technical details.",
      "本机时钟比其他医院慢 {0} 秒：请校正。如本机时间无误，请按技术详情操作。",
    ],
  "MED has had no new block since {0}. New emergency cards do not work, and new records are not confirmed. Start a miner, or set mine = yes in this node's configuration and restart it.":
    [
      "The register of records has stood still since {0}. New emergency cards do not work, and new records are not confirmed. The operator has to start a miner.",
      "病历登记簿自 {0} 起停止更新。新急救卡无法使用，新病历得不到确认。运维人员须启动矿工节点。",
    ],
  "No backup was made yet: records that only this hospital has would be lost with its disk. Run caduceus hospital backup, onto another disk.":
    [
      "No backup was made yet: records that only this hospital has would be lost with its disk. The operator should make one, onto another disk.",
      "尚未备份：磁盘一旦损坏，仅存于本院的病历将会丢失。运维人员应备份到另一块磁盘。",
    ],
  "The last backup is from {0}, in {1}. Run caduceus hospital backup again, and check why it does not run automatically.": [
    "The last backup is from {0}. The operator should make a new one, and check why it does not run automatically.",
    "上次备份是在 {0}。运维人员应重新备份，并检查为何没有自动执行。",
  ],
  "Licences end soon: {0}. Renew them under Doctors in the admin console, or with caduceus hospital renew.": [
    "Licences end soon: {0}. Renew them under Doctors.",
    "以下许可即将到期：{0}。请在“医生”页面续期。",
  ],
  "This hospital still has the master secrets, which the members can now share. Run caduceus hospital hand-over.": [
    "This hospital still has the master secrets, which the members can now share. The operator should hand them over.",
    "主密钥仍由本院独自持有，现已可由各成员分持。运维人员应进行移交。",
  ],
  "No patient or doctor can enrol until the master secrets are restored. Run caduceus hospital restore-shares with the offline key, and restart the node.":
    [
      "No patient or doctor can enrol until the operator has restored the master secrets with the offline key.",
      "运维人员用离线密钥恢复主密钥之前，患者和医生都无法注册。",
    ],
  "this hospital lacks its consensus key and cannot vote: was it restored from a backup made before a key rotation? The others can replace the key: caduceus hospital apply":
    [
      "this hospital lacks its consensus key and cannot vote: the operator has to apply for a new one",
      "本院缺少共识密钥，无法表决：运维人员须申请新密钥",
    ],
  "! {0} signed two proposals in one view of SUP ({1}). Two machines have its keys, or it is dishonest: its operator has to turn the second machine off.":
    [
      "{0} signed two conflicting proposals. Two machines have its keys, or it is dishonest: its operator has to turn the second machine off.",
      "{0}签署了两份相互矛盾的提案。可能有两台机器持有其密钥，也可能存在作弊：其运维人员须关闭第二台机器。",
    ],
  "These records are damaged, and doctors cannot read them: {0}. caduceus hospital records --damaged gives their patients and titles. Later records of these patients may be held back, and their feeds' updates refused. Put the blobs back from an older backup: see Damage in storage.md.":
    [
      "These records are damaged, and doctors cannot read them: {0}. Later records of these patients may be held back, and their feeds' updates refused. The operator has to restore them from an older backup.",
      "这些病历已损坏，医生无法查看：{0}。这些患者之后的病历可能被暂缓共享，系统发来的更新可能被拒收。运维人员须从较早的备份中恢复。",
    ],
  "There is no journal, so a lost disk would lose recent records, and going back to a snapshot can go unnoticed: run caduceus hospital report-loss after that. Start the node with --journal":
    [
      "There is no journal, so a lost disk would lose recent records, and going back to a snapshot can go unnoticed. The operator should set one up.",
      "未启用备份日志：磁盘损坏会丢失最近的病历，回退到快照也可能无人察觉。运维人员应予启用。",
    ],
  "The journal began after the last backup, so a restore cannot use it yet. Run caduceus hospital backup": [
    "The journal began after the last backup, so a restore cannot use it yet. The operator should make a backup.",
    "备份日志在上次备份之后才启用，恢复时还用不上。运维人员应重新备份。",
  ],
  "{0} has sent nothing since {1}, so charts may lack its records. Check that system, or change the limit with caduceus hospital watch-feed":
    [
      "{0} has sent nothing since {1}, so charts may lack its records. Check that system.",
      "{0}自 {1} 起未发来任何内容，病历可能不全。请检查该系统。",
    ],

  // Daily limits of emergency access, without the name of the refusal that scripts look for.
  "use the emergency card, or ask a doctor at another hospital to try the finger. You or your hospital have used up the attempts by fingerprint or scan until midnight UTC (emergency_limit)":
    [
      "use the emergency card, or ask a doctor at another hospital to try the finger. You or your hospital have used up the attempts by fingerprint or scan until midnight UTC",
      "请使用急救卡，或请其他医院的医生尝试指纹。您或本院今天（UTC 午夜前）凭指纹或扫描文件尝试的次数已用完",
    ],
  "you have reached your daily limit of unlocks by emergency card, until midnight UTC; a colleague can still use the card (emergency_limit)":
    [
      "you have reached your daily limit of unlocks by emergency card, until midnight UTC; a colleague can still use the card",
      "您今天（UTC 午夜前）凭急救卡解锁的次数已用完；同事仍可使用这张卡",
    ],
  "you have reached your daily limit of {0} searches and unlocks by fingerprint or scan, until midnight UTC; an emergency card still works, and a colleague can search or use a fingerprint (emergency_limit)":
    [
      "you have reached your daily limit of {0} searches and unlocks by fingerprint or scan, until midnight UTC; an emergency card still works, and a colleague can search or use a fingerprint",
      "您今天（UTC 午夜前）查找患者及凭指纹或扫描文件解锁的次数已达 {0} 次上限；急救卡仍然可用，也可以请同事查找或使用指纹",
    ],
};
