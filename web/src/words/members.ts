// What the desk's page about the consortium's members says.
import { wordsOf } from "./table.ts";

export const {say, tell, table} = wordsOf({
  title: ['Members', '联盟成员'],
  lead: [
    '{n} hospitals make up the consortium. It takes {quorum} of them to admit a hospital, or to expel one.',
    '联盟由 {n} 家医院组成。接纳或除名一家医院，需要其中 {quorum} 家同意。',
  ],

  // Who is a member.
  hospitals: ['The hospitals', '成员医院'],
  this_one: ['{hospital} (ours)', '{hospital}（本院）'],
  founder: ['A member from the beginning', '创始成员'],
  admitted: ['Admitted on {date}', '{date} 获准加入'],
  with_new_key: ['{member}; a new key since {date}', '{member}；{date} 起使用新密钥'],
  runs: ['{member}. Version {version}', '{member}。版本 {version}'],
  no_answer: ['{member}. Its node does not answer', '{member}。其节点无响应'],
  changes: ['What has changed ({n})', '历次变更（{n}）'],
  which: ['Which hospital?', '哪家医院？'],
  choose: ['Choose…', '请选择…'],

  // What is being decided.
  wants_to_join: ['{hospital} wants to join', '{hospital} 申请加入'],
  wants_key: ['{hospital} asks for a new key in place of a lost one', '{hospital} 申请更换丢失的密钥'],
  to_be_expelled: ['{hospital} is to be expelled', '拟将 {hospital} 除名'],
  approved_by: ['Approved by {approvers}.', '已同意：{approvers}。'],
  missing: ['{n} more {n|member has|members have} to approve.', '还需 {n} 家医院同意。'],
  waits_for_node: ['That is enough: it joins as soon as its node runs and has caught up.', '同意数已足够：其节点运行并完成同步后即加入。'],
  waits_for_word:
      ['That is enough by now: it is expelled when a member approves once more.', '同意数现已足够：任一成员再次表示同意后即除名。'],
  saved: ['Your decision is recorded.', '您的决定已记录。'],
  approve: ['Approve', '同意'],
  withdraw: ['Take the approval back', '撤回同意'],
  withdraw_title: ['Take the approval concerning {hospital} back?', '撤回关于 {hospital} 的同意？'],
  withdraw_why: ['The other members\' approvals stay. You can approve again later.', '其他成员的同意不受影响。之后仍可再次同意。'],

  // A newcomer.
  admit: ['Admit a hospital', '接纳医院'],
  admit_title: ['Admit {hospital}?', '接纳 {hospital}？'],
  admit_why: [
    'Call its operator, at a number that you know, and have the fingerprint of the application read out to you. This hospital approves only if it is the right one.',
    '请用您已知的号码致电对方管理员，请其念出申请的指纹。只有指纹相符，本院才会同意。',
  ],
  application: ['Its application', '对方的申请'],
  application_hint: ['The file that its operator gave you.', '对方管理员交给您的文件。'],
  fingerprint: ['The fingerprint, as it is read out', '对方念出的指纹'],
  fingerprint_hint: ['8 groups of 4 letters and digits', '8 组，每组 4 位字母和数字'],

  // An expulsion.
  expel: ['Expel a member', '除名成员'],
  expel_title: ['Expel {hospital}?', '将 {hospital} 除名？'],
  expel_why: [
    'For a hospital whose keys were stolen, or that lies. It loses its vote, its doctors can write no more, and it can never come back under this name. To save its records, the operator must also name a successor, on the command line.',
    '用于密钥被盗或提供虚假信息的医院。该院将失去投票权，其医生无法再书写病历，且永远不能以此名称重新加入。如需保全其病历，还须由系统管理员在命令行指定接收医院。',
  ],
  expelled_later: [
    '{hospital} is expelled when {n} more {n|member has|members have} approved. Until then you can take your approval back.',
    '再有 {n} 家医院同意，{hospital} 即被除名。在此之前可以撤回同意。',
  ],
  expelled_at_once: [
    'Yours is the last approval that is missing: {hospital} is expelled at once, and nobody can undo it.',
    '只差本院同意：{hospital} 将立即被除名，且无法撤销。',
  ],
  is_decided: ['Our management has decided that {hospital} is to be expelled for good', '本院管理层已决定将 {hospital} 永久除名'],
  tick_first: ['Tick first that this is decided.', '请先勾选确认此事已经决定。'],
  expel_now: ['Approve of the expulsion', '同意除名'],

  // A member closes.
  take_over: ['Keep a closing member\'s records', '接管停业成员的病历'],
  take_over_why: [
    'When that hospital closes, all its records come here, and its patients are told so. This hospital\'s disk needs room for them.',
    '该院停业时，其全部病历将移交本院，并通知其患者。本院磁盘须有足够空间。',
  ],
  agree: ['Agree to keep them', '同意接管'],

  // This hospital's key.
  own_key: ['This hospital\'s key', '本院的密钥'],
  own_key_why: [
    'The hospital votes by it. Replace it when somebody who could copy it has left.',
    '本院用它投票。有机会复制密钥的人员离职后，请予以更换。',
  ],
  planned: ['It will be replaced on {time}.', '将于 {time} 更换。'],
  rotate: ['Replace the key', '更换密钥'],
  rotate_why: [
    'Patients and doctors notice nothing. Make a backup afterwards: older ones lack the new key.',
    '患者和医生不受影响。之后请做一次备份：此前的备份不含新密钥。',
  ],
  when: ['When?', '何时更换？'],
  now: ['Now', '现在'],
  on_a_day: ['Later', '以后'],
  day: ['On which day?', '哪一天？'],
  day_hint: ['At its beginning, in world time (UTC).', '在当天开始时（协调世界时）。'],
  call_off: ['Call it off', '取消更换'],
  call_off_title: ['Keep the present key?', '保留现有密钥？'],
  call_off_why: ['The key is not replaced on that day.', '届时将不再更换密钥。'],
});
