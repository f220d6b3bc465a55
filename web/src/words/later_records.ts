// Every patient reads these, whether or not a hospital holds anything back.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  later: ["Your hospital may release some results later.", "医院可能会稍后才发布部分结果。"],
  confidential: [
    "Confidential records of patients under 18 may be kept out of this app, with their medicines and allergies. The patient can ask the front desk for them, also as an adult.",
    "未满 18 岁患者的保密病历（包括其中的用药和过敏）可能不会出现在本应用中。患者本人可向医院服务台申请，成年后也可以。",
  ],
  took_over: [
    "Did you take over from a parent or guardian? Ask each hospital's front desk for a new code, unless you have had one. Only that brings any confidential records.",
    "您是从家长或监护人处接管病历的吗？如果还没有领取过，请到各医院服务台领取新的二维码，这样才能收到保密病历（如有）。",
  ],
  reads: ["Reads of a record appear here only once its hospital has released it.", "病历经医院发布后，其查看记录才会显示在这里。"],
});
