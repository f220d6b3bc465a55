// What the page says that checks a patient's receipt.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  title: ["Is this record unchanged?", "病历是否被改动？"],
  drop: ["A patient's receipt", "患者提供的凭证"],
  drop_hint: [
    "Choose the file, or drop it here. It stays in this browser: nothing is sent, and it works without a network.",
    "选择文件，或拖放到此处。文件只留在本浏览器中，不会发送，断网也可使用。",
  ],
  checking: ["Checking…", "正在核对……"],
  confirmed: ["The record is unchanged", "病历未被改动"],
  confirmed_why: ["since the hospitals confirmed it on {time}. You need not trust any one hospital.", "自医院于 {time} 确认以来未变。核对无需信任任何单独一家医院。"],
  open: ["The record is unchanged, but not confirmed yet", "病历未被改动，但尚未确认"],
  open_why: [
    "This receipt was saved before the hospitals had confirmed the record's block. That block may have lost its place since.",
    "此凭证保存时，医院尚未确认病历所在的区块。该区块此后可能已被取代。",
  ],
  lost: ["This receipt is of a block that lost its place", "此凭证所指的区块已被取代"],
  lost_why: [
    "The record itself is unchanged. But the receipt does not show that it is on the chain: ask for a newer one.",
    "病历本身未被改动，但此凭证不能证明它在链上：请索取更新的凭证。",
  ],
  refused: ["This receipt does not hold", "此凭证无效"],
  refused_why: ["The first thing that is wrong: {what}.", "首先发现的问题：{what}。"],
  which_record: ["{origin}. Stored at {hospital} on {time}. Open the record to see whose it is.", "{origin}。{time} 存入{hospital}。打开病历即可查看它属于谁。"],
  by_clinician: ["Written by a clinician", "由医护人员书写"],
  save_record: ["Download the record", "下载病历"],
  steps: ["Step by step", "逐步核对"],

  // What holds.
  holds_record: ["The record is the one in the block", "病历与区块中登记的一致"],
  holds_proof: ["It stands in block {height} of the public chain, MED", "它位于公开链 MED 的区块 {height} 中"],
  holds_block: ["Block {height} has its proof of work", "区块 {height} 的工作量证明有效"],
  holds_above: ["{n} more {n|block leads|blocks lead} from there to the confirmed one", "其后 {n} 个区块通向已确认的区块"],
  holds_above_0: ["It is the confirmed block itself", "它就是已确认的区块"],
  holds_among: ["It is one of the confirmed blocks", "它是已确认的区块之一"],
  other_above: ["Another block {height} was confirmed", "得到确认的是另一个区块 {height}"],
  holds_anchor: ["{signers} confirmed it", "{signers} 已确认"],
  no_anchor: ["No hospital has confirmed it yet", "尚无医院确认"],
  not_checked: ["Not checked: it rests on what is wrong", "未核对：它所依据的部分有误"],

  // What is wrong.
  fails_file: ["this is no receipt, or not a whole one", "这不是凭证，或内容不完整"],
  fails_version: ["it is of a newer format than this page knows", "其格式比本页面所支持的更新"],
  fails_epoch: ["it does not show how the hospitals that signed follow from the first ones", "它未能证明签署医院是由最初的医院依次变更而来"],
  fails_network: ["it is of another consortium", "它属于另一个联盟"],
  fails_anchor: ["the hospitals did not sign this", "医院签名无效"],
  fails_block: ["the block was changed, or has no proof of work", "区块已被改动，或没有工作量证明"],
  fails_above: ["the blocks do not lead to the confirmed one", "各区块未能通向已确认的区块"],
  fails_proof: ["the record does not stand in this block", "病历不在该区块中"],
  fails_record: ["the record was changed, or its secret", "病历或其密值已被改动"],

  // A step, taken apart.
  written_by: ["Written by", "书写医生"],
  at_hospital: ["Hospital", "医院"],
  written: ["Written", "书写时间"],
  size: ["Size", "大小"],
  salted: ["Salted hash", "加盐哈希值"],
  htxm: ["Its hash on the chain", "链上哈希值"],
  block_hash: ["The block's hash", "区块哈希值"],
  block_target: ["It must not be above", "不得高于"],
  made: ["Made", "生成时间"],
  heights: ["Blocks", "区块"],
  signed_in: ["Signed in", "签署于"],
  signed_block: ["SUP block {height}, {time}", "SUP 区块 {height}，{time}"],
  enough: ["Enough are", "至少需要"],
  enough_of: ["{enough} of {all} hospitals", "{all} 家医院中的 {enough} 家"],
  members_then: ["Members then", "当时的成员"],
  members_after: [
    "{members}, after {n} {n|change|changes} of members or keys. Those who were members before signed each change.",
    "{members}，此前成员或密钥有过 {n} 次变更，每次均由变更前的成员签署。",
  ],

  // What is believed.
  basis: ["What this rests on", "核对的依据"],
  basis_why: [
    "Only on the list of hospitals that the consortium agreed on at its beginning. This page got it from {hospital}. If you do not want to believe {hospital}, take a list of your own, or compare these numbers with another hospital's page:",
    "仅依据联盟成立时商定的医院名单。本页面的名单来自 {hospital}。若不愿信任 {hospital}，可使用自己的名单，或与其他医院页面上的以下数字比对：",
  ],
  basis_own: ["Only on the list of hospitals that you chose:", "仅依据您所选择的医院名单："],
  own_list: ["A list of your own", "使用自己的名单"],
  own_list_hint: ["The consortium's file “genesis”", "联盟的“genesis”文件"],
  no_list: ["This file is no consortium's list.", "此文件不是联盟的名单。"],
  needs_list: ["The list of hospitals is not loaded yet.", "医院名单尚未加载。"],

  // What came later.
  ask_now: ["Ask whether it was confirmed since", "查询此后是否已确认"],
  still_open: ["Not yet: its block is still not confirmed.", "尚未：所在区块仍未确认。"],
  save_newer: ["Save the confirmed receipt", "保存已确认的凭证"],
});
