// Holds what the admin console says about the audit log, reviews, invitations and staff roles (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_CONSOLE_PHRASES(X) \
  X(audit_bad_name, "\"{0}\" is neither a doctor's account name nor a patient number", \
    "“{0}”既不是医生的账户名，也不是患者编号") \
  X(audit_bad_period, "the period ends before it begins", \
    "结束日期早于开始日期") \
  X(audit_no_match, "no entry matches", \
    "没有符合条件的记录") \
  X(audit_erased, "(erased)", \
    "（已删除）") \
  X(audit_reason_number, "reason no. {0}", \
    "第 {0} 号原因") \
  X(audit_columns, "Entry|Time|Kind|Doctor|Doctor's hospital|Patient|Date of birth|Purpose or reason|Records|Doctor's account|Patient number", \
    "序号|时间|类型|医生|医生所在医院|患者|出生日期|用途或原因|病历|医生账户|患者编号") \
  X(review_none, "no emergency access found", \
    "没有找到急救访问") \
  X(review_patient_unknown, "patient not known here", \
    "本院不知患者身份") \
  X(review_records, "records: {0} here, {1} elsewhere", \
    "病历：本院 {0} 份，外院 {1} 份") \
  X(review_waits, "not reviewed", \
    "待审核") \
  X(review_justified, "justified, according to {0}", \
    "合理（审核人：{0}）") \
  X(review_investigate, "to be looked into, according to {0}", \
    "需调查（审核人：{0}）") \
  X(review_needs_name, "give the reviewer's name", \
    "请填写审核人姓名") \
  X(review_needs_officer, "only a privacy officer can mark an emergency as justified", "只有隐私专员才能将急诊访问标记为合理") \
  X(review_own_name, "a review carries the name of the person who is signed in, and no other", \
    "审核只能以当前登录者的名义提交") \
  X(review_unknown, "there is no such emergency: choose one from the current list", \
    "没有这次急救访问：请从最新列表中选择") \
  X(review_outdated, "this emergency has changed since you looked at it: check it again", \
    "这次急救访问在您查看后有变化：请重新核对") \
  X(dispute_raised, "raised on {0}", \
    "提出于 {0}") \
  X(namesake_found, "{0}, born {1}, is already registered as {2}. A second invitation starts a separate chart.", \
    "{0}（{1} 出生）已登记，编号 {2}。再次邀请会另建一份档案。") \
  X(namesake_none, "no patient has this name and birth date", \
    "没有姓名和出生日期都相同的患者") \
  X(unused_until, "valid until {0}", \
    "有效期至 {0}") \
  X(unused_expired, "expired on {0}", \
    "已于 {0} 过期") \
  X(unused_none, "no unused invitations", \
    "没有未使用的邀请") \
  X(unused_not_listed, "The invitation is valid, but was not checked for namesakes or added to the list of invitations: {0}", \
    "邀请有效，但未能核对重名患者或加入邀请列表：{0}") \
  X(staff_role_forbids, "your role does not allow this", \
    "您的角色无权进行此操作") \
  X(staff_name_long, "a full name can have at most {0} bytes", \
    "姓名最多 {0} 字节") \
  X(officer_signs_in, "{0} signs in as a privacy officer, who can read and review but change nothing else.", \
    "{0} 将以隐私专员身份登录，只能查看和审核。")
// clang-format on
