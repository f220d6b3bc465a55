// What the admin console says about the published names of the hospital and its doctors.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  profile: ["Hospital name and contact details", "医院名称和联系方式"],
  profile_why: ["Patients, doctors and the other hospitals see these.", "患者、医生和其他医院都会看到这些信息。"],
  profile_missing: ["No name is published yet, so patients see “{name}”.", "尚未发布名称，患者目前看到的是“{name}”。"],
  edit_profile: ["Edit name and contact details", "修改名称和联系方式"],
  edit_doctor: ["Edit name and speciality", "修改姓名和专科"],
  publish: ["Publish", "发布"],
  name: ["Name in English", "英文名称"],
  "name-zh": ["Name in Chinese", "中文名称"],
  address: ["Address in English", "英文地址"],
  "address-zh": ["Address in Chinese", "中文地址"],
  telephone: ["Telephone", "电话"],
  "full-name": ["Full name in English", "英文姓名"],
  "full-name-zh": ["Full name in Chinese", "中文姓名"],
  speciality: ["Speciality in English", "专科（英文）"],
  "speciality-zh": ["Speciality in Chinese", "专科（中文）"],
  profession: ["Profession", "职业"],
  profession_why: [
    "Nurses and pharmacists can read, and add notes and allergies. They cannot prescribe.",
    "护士和药师可以查阅病历、添加记录和过敏信息，但不能开处方。",
  ],
  doctor: ["Doctor", "医生"],
  nurse: ["Nurse", "护士"],
  pharmacist: ["Pharmacist", "药师"],
  one_language: ["One language is enough: it is then shown to everyone.", "可以只填一种语言，届时所有人都会看到该语言的内容。"],
});
