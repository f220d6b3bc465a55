// What a patient reads under Help.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  urgent: ["Do you need medical help now?", "需要紧急救治？"],
  urgent_how: [
    "Call your local emergency number, or go to an emergency department. Do not wait for this app.",
    "请立即拨打当地急救电话或前往急诊，不要等待本应用。",
  ],
  privacy_notice: ["Privacy notice", "隐私声明"],
  unpublished: ["This hospital has not published its notice here. Ask its front desk.", "该院尚未在此发布隐私声明，请向服务台索取。"],
  unreachable: [
    "The hospital's privacy notice cannot be loaded now. Try again later, or ask its front desk.",
    "暂时无法加载医院的隐私声明。请稍后再试，或向服务台索取。",
  ],
  questions: ["Common questions", "常见问题"],
  password: ["I cannot unlock the app", "无法解锁怎么办？"],
  password_answer: [
    "Your recovery code lets you set a new password. If you have lost the code too, take proof of identity to your hospital's front desk. The hospital still has your records.",
    "凭恢复码可以重设密码。如果恢复码也丢了，请带上身份证件到医院服务台办理。您的病历仍保存在医院。",
  ],
  lost_phone: ["I have lost my phone", "手机丢了怎么办？"],
  lost_phone_answer: [
    "Open this app on another phone, and enter your recovery code. When asked, say that the old phone is lost, so that it is signed out.",
    "请在另一部手机上打开本应用并输入恢复码，再按提示确认旧手机已丢失，将其停用。",
  ],
  readers: ["Who can read my records?", "谁能看到我的病历？"],
  readers_answer: [
    "The hospital that stores a record has it, and so has the doctor who wrote it. Other doctors need your consent or, in an emergency, your emergency card or fingerprint. Sharing lists who has read them.",
    "保存病历的医院和书写病历的医生持有该病历。其他医生须经您授权，或在急救时凭您的急救卡或指纹才能查看。谁看过病历，可在“共享”中查到。",
  ],
  all_readers: ["Does the list show everyone who read my records?", "访问记录是否完整？"],
  all_readers_answer: [
    "The list comes from your hospitals, and the app checks it against what the doctors signed. If a doctor reads a record that the hospital has not released to you yet, you may see that only after its release. The app cannot check that a hospital reports every time that doctors open records which they wrote themselves.",
    "访问记录由各医院提供，本应用会与医生的签名核对。如果医生查看的病历尚未向您发布，这次查看可能要等发布后才会显示。医生查看自己书写的病历时，如果医院漏报，本应用无法发现。",
  ],
  stranger: ["I do not recognise a reader", "不认识的人看了我的病历怎么办？"],
  stranger_answer: [
    "If it was emergency access, choose “Report it” there, which ends that access, and replace your emergency card. Otherwise stop sharing, and ask for the hospital's privacy officer.",
    "如果是紧急访问，请在该条记录上选择“提出异议”以终止访问，并更换急救卡。其他情况请停止共享，并联系医院的隐私专员。",
  ],
  summary: ["What does my summary leave out?", "健康摘要不包含哪些内容？"],
  summary_answer: [
    "The app does not interpret letters and pictures. An allergy, a medicine or a result that is only in one of them is not in your summary. Open them under Health to read them.",
    "本应用不会解读信函和图片。只写在其中的过敏、用药或检查结果不会列入摘要，请在“健康”中打开原件查看。",
  ],
  wrong: ["A record is wrong", "病历有误怎么办？"],
  wrong_answer: [
    "Open the record, and choose “More actions”, then “Report an error”. If it is about a medicine or an allergy, also call your doctor today.",
    "请打开这份病历，在“更多操作”中选择“申请纠错”。如果涉及用药或过敏，还请当天联系医生。",
  ],
  not_mine: ["An entry does not seem to be mine", "有一项内容不像是我的，怎么办？"],
  not_mine_answer: [
    "A hospital's computer system can file a record under the wrong patient. Such a record does not go away by itself, so ask the hospital about any entry that does not fit you.",
    "医院的信息系统可能把别人的病历误归到您名下，这样的病历不会自动消失。如果发现与您情况不符的内容，请向该医院核实。",
  ],
  missing: ["A record is missing", "找不到某份病历怎么办？"],
  missing_answer: [
    "Check that its hospital is listed under Account, Hospitals. A hospital may release some results later. If you are waiting for one, ask your doctor: no news does not mean that it is normal.",
    "请先在“账户”的“医院”中确认已添加该医院。部分结果可能稍后才发布。如果您正在等结果，请询问医生：没有消息不代表结果正常。",
  ],
  codes: ["Which code is for what?", "几种码分别有什么用？"],
  codes_answer: [
    "Show your check-in code at a visit: it opens no records. Carry your emergency card: it opens them for an emergency doctor. Keep your recovery code secret at home: hospital staff never need it.",
    "就诊码在看病时出示，凭它无法打开病历。急救卡请随身携带，急救医生可凭它打开病历。恢复码请在家中妥善保管，医院工作人员不会向您索要。",
  ],
});
