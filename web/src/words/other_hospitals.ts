// What a patient reads when a sensitive record at one hospital could be repeated at another.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  title: ["Keep it private at {@your} other hospitals?", "在其他医院也保密吗？"],
  why: [
    "You are not sharing a sensitive record. A new record at {hospitals} could name the same condition or medicine, and nobody there knows that it is private.",
    "您有敏感病历没有共享。{hospitals}今后的新病历可能提到同一种疾病或药物，而那里并不知道这需要保密。",
  ],
  tell: ["Tell these hospitals what to look for", "告知这些医院需要留意的内容"],
  tell_means: [
    "They hold back records that name it, and share the rest. They get codes instead of names, but their staff could confirm a guess.",
    "提到这些内容的病历会暂不共享，其余照常共享。医院收到的是代码而不是名称，但工作人员如果猜到了，可以用代码验证。",
  ],
  pause: ["Share no new records from these hospitals", "不共享这些医院的新病历"],
  pause_means: [
    "They do not learn what it is. The reader can miss new records from there, even allergies, and is told that some are missing.",
    "这些医院不会得知您保密的内容。对方可能看不到那里的新病历（包括过敏记录），但会看到病历不全的提示。",
  ],
  paused: [
    "New records at {hospitals} do not reach {doctor} until you decide, because they could name something that you keep private.",
    "{hospitals}的新病历可能提到您保密的内容。在您决定之前，这些病历不会共享给{doctor}。",
  ],
  repeats_title: ["Take records back from {doctor}?", "是否从{doctor}处收回病历？"],
  repeats: [
    "{hospital} has already shared {n} {n|record that names|records that name} something that you keep private.",
    "{hospital}已共享的 {n} 份病历提到了您保密的内容。",
  ],
  keep_sharing: ["Keep sharing", "继续共享"],
});
