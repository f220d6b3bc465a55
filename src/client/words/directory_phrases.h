// Holds what people read about the names of hospitals and doctors (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_DIRECTORY_PHRASES(X) \
  X(listed_as_gone, "has left the network", "已退出网络") \
  X(listed_as_unlicensed, "no current licence", "无有效工作证") \
  X(display_name_missing, "give a name in English, in Chinese, or in both", "请至少填写中文或英文名称") \
  X(display_name_of_doctors, "only a doctor is invited with a full name and a speciality", "只有邀请医生时才能填写医生姓名和专科") \
  X(telephone_invalid, "a telephone number has digits, and may have spaces, +, - and brackets", \
    "电话号码须包含数字，另外只能使用空格、+、- 和括号") \
  X(display_name_published, "Patients and doctors will see {0} as {1}.", "患者和医生看到的 {0} 将显示为“{1}”。") \
  X(display_name_waits, "The licence is valid, but the doctor's name was not published. Enter it again when the hospital's node is running. Use caduceus hospital name-doctor: {0}", \
    "工作证已生效，但医生姓名尚未发布。请在本院节点运行后重新填写。可使用 caduceus hospital name-doctor：{0}")
// clang-format on
