// What a patient reads about their hospitals, a front desk's code, and acting for somebody.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  hospitals: ["Hospitals", "医院"],
  my_hospitals: ["{@Your} hospitals", "已关联的医院"],
  more_hospitals: ["Add a hospital", "添加医院"],
  more_hospitals_why: [
    "Its doctors can then add to {@your} records. You still choose what to share.",
    "添加后，该院医生即可为您书写病历。授权给谁仍由您决定。",
  ],
  was_added: ["{hospital} is now one of {@your} hospitals.", "已关联{hospital}。"],
  no_number: ["Test results and letters from {hospital} cannot reach you yet", "{hospital}的检查结果和文书暂时无法送达"],
  no_number_why: ["Ask {n|its|each} front desk for a code with your medical record number.", "请向医院服务台索取带有您病历号的邀请码。"],

  desk_code: ["Code from a front desk", "服务台的邀请码"],
  desk_code_why: [
    "Ask its front desk for a code, so that {@your} test results and letters arrive here. A code also brings back {@your} records there.",
    "请向该院服务台索取邀请码，检查结果和文书才能存入{@您}的病历。用邀请码也可以取回{@您}在该院的病历。",
  ],
  scan_desk_code: ["Scan the code", "扫描邀请码"],
  paste_desk_code: ["Paste it instead", "改为粘贴"],
  code_or_link: ["Code or link", "邀请码或链接"],
  check_desk_code: ["Continue", "继续"],
  code_from: ["Hospital", "医院"],
  code_for: ["The code is for", "邀请码属于"],
  open_now: ["Records open now", "当前打开的病历"],
  born_person: ["{name}, born {day}", "{name}，{day}出生"],
  name_missing: ["No name is registered", "未登记姓名"],
  has_returned: [
    "Look under Health for any records that were missing. They keep their original dates.",
    "此前缺少的病历（如有）请到“健康”中查看，按原日期排列。",
  ],
  will_return: ["Any records at this hospital that are missing here will come back.", "该院的病历如有缺失，将自动取回。"],
  other_person: ["This code seems to be for someone else", "此邀请码似乎属于另一个人"],
  other_person_why: [
    "Using it here would mix two people's medical records. If that person is already in this app, switch to them and scan it again.",
    "在这里使用会把两个人的病历混在一起。如果此人已在本应用中，请先切换到此人，再重新扫码。",
  ],
  unsure_person: ["Check whom this code is for", "请核对邀请码属于谁"],
  unsure_person_why: ["The names cannot be compared. Each person needs their own records.", "无法凭姓名核对。每个人都须使用各自的病历。"],
  add_other_person: ["Add as another person", "添加为另一位家人"],
  is_same_person: ["It is the same person", "其实是同一个人"],
  confirm_person: ["I confirm that the code and these records are the same person's", "我确认邀请码和这份病历属于同一个人"],
  confirm_first: ["Tick the box first, if it is the same person.", "如果确是同一个人，请先勾选确认。"],
  use_desk_code: ["Use the code", "使用邀请码"],
  code_is_used: [
    "This code has already been used. If it was not by you or your family, tell the front desk.",
    "此邀请码已被使用。如果不是您或家人使用的，请告知服务台。",
  ],
  code_is_expired: ["This code is no longer valid. Ask the front desk for a new one.", "此邀请码已失效，请向服务台索取新的邀请码。"],
  code_is_yours: ["You have already used this code.", "您已使用过此邀请码。"],
  leave_code: ["Cancel", "取消"],
  code_done: ["Done", "完成"],

  this_person: ["this person", "此人"],
  you_act_for: ["You are acting for {patient}", "您正在代管 {patient} 的病历"],
  you_acted_for: ["You no longer act for {patient}", "您已不再代管 {patient} 的病历"],
  majority_soon: [
    "On that day your access and all sharing end. The front desk of each hospital can move the records to their own phone. The emergency card works until then.",
    "届时您的访问权限和全部授权都将终止。各医院的服务台可以把病历转到其本人的手机上；在此之前，急救卡仍然有效。",
  ],
  term_soon: [
    "On that day your access and all sharing end. {hospital} can extend it at the front desk.",
    "届时您的访问权限和全部授权都将终止。如需延长，请到{hospital}服务台办理。",
  ],
  after_end: [
    "No new records arrive here, and sharing has ended. Doctors can still add records and use emergency access.",
    "这里不会再收到新病历，授权也已终止。医生仍可书写病历，紧急访问不受影响。",
  ],
  after_term: [
    "To get the records on their own phone, they take their ID to the front desk of each of their hospitals.",
    "本人携带身份证件到各就诊医院的服务台，即可把病历转到自己的手机上。",
  ],
});
