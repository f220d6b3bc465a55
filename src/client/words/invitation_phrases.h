// Holds what is said about invitations, and the first start of a patient or a doctor (phrases.h).
#pragma once

#define CADUCEUS_INVITATION_PHRASES(X)                                                                                                         \
  /* What the desk sees when it invites. */                                                                                                    \
  X(invited_until, "{0} can start until {1}, by this invitation:", "{0} 可在 {1} 之前凭此邀请码开始使用：")                                    \
  X(invited_by_file, "It is also in the file {0}.", "邀请码也已存入文件 {0}。")                                                                \
  X(invited_once, "It works once, and whoever has it first starts in this name: hand it over to nobody else.",                                 \
    "邀请码仅可使用一次，先得到者即可以此身份开始使用：请勿交给他人。")                                                                        \
  X(invited_runs, "On the newcomer's own computer: caduceus {0} start INVITATION", "请对方在自己的电脑上运行：caduceus {0} start 邀请码")      \
  X(invited_alone, "a doctor has no --known-as, --born: these are a patient's", "--known-as、--born 仅用于患者")                               \
  X(invited_to_file, "this hospital is in no network yet: it keeps no names, and gives a token for caduceus enrol, by --out",                  \
    "本院尚未加入网络：不登记姓名，只能用 --out 发放用于 caduceus enrol 的注册码文件")                                                         \
  X(invited_name_lost, "the name was not kept, so nobody was invited: {0}", "姓名未能保存，因此未发出邀请：{0}")                               \
  /* As whom the desk knows patients. */                                                                                                       \
  X(known_as_born, "{0}, born {1}", "{0}，{1} 出生")                                                                                           \
  X(known_as, "{0} is known here as {1}", "{0} 在本院登记为 {1}")                                                                              \
  X(the_patients_name, "the patient's name", "患者姓名")                                                                                       \
  /* The invitation that a newcomer gives. */                                                                                                  \
  X(the_invitation, "the invitation", "邀请码")                                                                                                \
  X(invitation_no_file, "there is no file {0}, and this is not the text of an invitation either", "没有文件 {0}，这也不是邀请码")              \
  X(invitation_is_token, "{0} is an enrolment token, which only gets keys (caduceus enrol): ask your hospital for an invitation",              \
    "{0} 是注册码文件，只能用于获取密钥（caduceus enrol）：请向您的医院索取邀请码")                                                            \
  X(invitation_for_doctor, "this invitation is for a doctor: use it by caduceus doctor start",                                                 \
    "这是给医生的邀请码：请用 caduceus doctor start")                                                                                          \
  X(invitation_for_patient, "this invitation is for a patient: use it by caduceus patient start",                                              \
    "这是给患者的邀请码：请用 caduceus patient start")                                                                                         \
  /* The start, step by step. */                                                                                                               \
  X(start_new_passphrase, "choose a passphrase, which nobody can give you back: ", "请设置口令（遗忘后无人能找回）：")                         \
  X(start_where, "where shall your folder be? Give it by --dir", "您的文件夹放在哪里？请用 --dir 指定")                                        \
  X(start_enrols, "you get your keys …", "正在获取您的密钥……")                                                                                 \
  X(start_asks, "{0} says how to reach everybody …", "正在向 {0} 询问各方的地址……")                                                            \
  X(start_registers, "your account is opened …", "正在开立您的账户……")                                                                         \
  X(start_visits, "{0} gets to know you …", "正在 {0} 办理首次就诊登记……")                                                                     \
  X(start_done_patient, "You have started: {0} knows you, and sends you your records. They are kept in {1}.",                                  \
    "一切就绪：{0} 已认识您，会将病历发给您。您的病历保存在 {1}。")                                                                            \
  X(start_done_doctor, "You have started: you work for {0} until {1}. Your folder is {2}.",                                                    \
    "一切就绪：您在 {0} 的工作证有效期至 {1}。您的文件夹是 {2}。")                                                                             \
  X(start_next, "Go on by: caduceus {0} serve --dir {1}", "接下来请运行：caduceus {0} serve --dir {1}")                                        \
  /* What went wrong. */                                                                                                                       \
  X(start_visit_instead,                                                                                                                       \
    "you have started before, in {0}, and need no other invitation. {1} gets to know you by: caduceus patient visit --dir {0} --hospital {1}", \
    "您此前已在 {0} 开始使用，无需新的邀请码。要到 {1} 就诊，请运行：caduceus patient visit --dir {0} --hospital {1}")                         \
  X(start_hospital_silent, "{0} does not say how to reach the others. Try again later: it goes on from here.\n{1}",                            \
    "{0} 未能告知其他各方的地址。请稍后重试：会从此处继续。\n{1}")                                                                             \
  X(start_bad_genesis, "what the hospital says of its network", "医院所述的网络信息")                                                          \
  X(start_other_network, "ALARM: {0} is in another network than your invitation names. Do not go on, and ask its desk",                        \
    "警报：{0} 所在的网络与邀请码不符。请停止操作，并向该院服务台询问")
