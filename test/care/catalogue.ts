// The medicines, tests and diagnoses from which a year of care is made. Doses and indications are plausible, but no clinician has chosen them.

/** A text in English and in Chinese. */
export type Words = readonly [english: string, chinese: string];

export interface Diagnosis {
  icd10: string;
  snomed: string;
  /** The wording that goes with the SNOMED CT code. */
  words: Words;
  /** The wording that goes with the ICD-10-CM code. */
  billed: string;
}

export type Form = 'tablet' | 'capsule' | 'extended-release tablet' | 'eye drops' | 'pen' | 'injection';

/** One ingredient or combination, in one strength and form. */
export interface Product {
  rxnorm: string;
  ingredient: Words;
  brand: string;
  strength: string;
  form: Form;
}

/** `amount` counts tablets, capsules, drops, units of insulin or injections. */
export interface Dose {
  amount: number;
  timesADay: 1 | 2 | 3 | 4;
}

/** The strengths of one drug, from the weakest on, with its doses from the lowest on, and the harm for which it may be stopped. */
export interface Drug {
  products: Product[];
  doses: Dose[];
  harm: Words;
}

/** The drugs of one therapy replace each other, so a patient takes at most one of them. */
export interface Therapy {
  diagnosis: Diagnosis;
  drugs: Drug[];
}

const diagnosis = (icd10: string, snomed: string, english: string, chinese: string, billed = english): Diagnosis => ({
  icd10,
  snomed,
  words: [english, chinese],
  billed,
});

/** `strengths` has the RxNorm code of each strength. */
function drug(ingredient: Words, brand: string, form: Form, strengths: Record<string, string>, doses: Dose[], harm: Words): Drug {
  return { products: Object.entries(strengths).map(([strength, rxnorm]) => ({ rxnorm, ingredient, brand, strength, form })), doses, harm };
}

const dose = (amount: number, timesADay: Dose['timesADay']): Dose => ({ amount, timesADay });
const [daily, twice, thrice] = [dose(1, 1), dose(1, 2), dose(1, 3)];
const units = (timesADay: Dose['timesADay'], ...amounts: number[]) => amounts.map((amount) => dose(amount, timesADay));

const bleeding: Words = ['Gastrointestinal bleeding', '消化道出血'];
const slowPulse: Words = ['Bradycardia', '心动过缓'];
const potassium: Words = ['Hyperkalaemia', '高钾血症'];
const kidneys: Words = ['Acute kidney injury', '急性肾损伤'];
const lowSugar: Words = ['Hypoglycaemia', '低血糖'];
const rash: Words = ['Severe rash', '严重皮疹'];
const lowSodium: Words = ['Hyponatraemia', '低钠血症'];

const fibrillation = diagnosis('I48.91', '49436004', 'Atrial fibrillation', '心房颤动', 'Unspecified atrial fibrillation');
const hypertension = diagnosis('I10', '59621000', 'Essential hypertension', '原发性高血压', 'Essential (primary) hypertension');
const diabetes = diagnosis('E11.9', '44054006', 'Type 2 diabetes mellitus', '2型糖尿病', 'Type 2 diabetes mellitus without complications');

const therapy = (reason: Diagnosis, ...drugs: Drug[]): Therapy => ({ diagnosis: reason, drugs });

// Several names begin alike although their products differ: the salts of metoprolol, lisinopril and its combination, the insulins,
// prednisolone and ciprofloxacin as tablets and as eye drops, and furosemide and pantoprazole as tablets and as a ward's injections.
export const longTermTherapies: Therapy[] = [
  therapy(
    fibrillation,
    drug(['warfarin sodium', '华法林钠'], 'Coumadin', 'tablet', { '2 mg': '855302', '5 mg': '855332' }, [daily], bleeding),
    drug(['apixaban', '阿哌沙班'], 'Eliquis', 'tablet', { '2.5 mg': '1364435', '5 mg': '1364445' }, [twice], bleeding),
  ),
  therapy(
    fibrillation,
    drug(['metoprolol tartrate', '酒石酸美托洛尔'], 'Lopressor', 'tablet', { '25 mg': '866924', '50 mg': '866514' }, [twice], slowPulse),
    drug(
      ['metoprolol succinate', '琥珀酸美托洛尔'],
      'Toprol-XL',
      'extended-release tablet',
      { '25 mg': '866427', '50 mg': '866436' },
      [daily],
      slowPulse,
    ),
  ),
  therapy(
    hypertension,
    drug(['lisinopril', '赖诺普利'], 'Zestril', 'tablet', { '10 mg': '314076', '20 mg': '314077' }, [daily], potassium),
    drug(
      ['lisinopril and hydrochlorothiazide', '赖诺普利氢氯噻嗪'],
      'Zestoretic',
      'tablet',
      { '20 mg/12.5 mg': '197886' },
      [daily],
      lowSodium,
    ),
  ),
  therapy(
    hypertension,
    drug(['amlodipine', '氨氯地平'], 'Norvasc', 'tablet', { '5 mg': '197361', '10 mg': '308135' }, [daily], ['Ankle oedema', '踝部水肿']),
  ),
  therapy(
    diagnosis('I50.9', '84114007', 'Heart failure', '心力衰竭', 'Heart failure, unspecified'),
    drug(['furosemide', '呋塞米'], 'Lasix', 'tablet', { '20 mg': '310429', '40 mg': '313988' }, [daily, twice], kidneys),
  ),
  therapy(
    diabetes,
    drug(['metformin', '二甲双胍'], 'Glucophage', 'tablet', { '500 mg': '861007', '1000 mg': '861004' }, [daily, twice], kidneys),
  ),
  therapy(
    diabetes,
    drug(['insulin glargine', '甘精胰岛素'], 'Lantus', 'pen', { '100 units/mL': '847230' }, units(1, 12, 16, 22), lowSugar),
  ),
  therapy(diabetes, drug(['insulin lispro', '赖脯胰岛素'], 'Humalog', 'pen', { '100 units/mL': '1652639' }, units(3, 4, 6, 8), lowSugar)),
  therapy(
    diagnosis('E78.5', '55822004', 'Hyperlipidaemia', '高脂血症', 'Hyperlipidemia, unspecified'),
    drug(['atorvastatin', '阿托伐他汀'], 'Lipitor', 'tablet', { '20 mg': '617310', '40 mg': '617311' }, [daily], ['Muscle pain', '肌痛']),
  ),
  therapy(
    diagnosis('E03.9', '40930008', 'Hypothyroidism', '甲状腺功能减退症', 'Hypothyroidism, unspecified'),
    drug(
      ['levothyroxine sodium', '左甲状腺素钠'],
      'Synthroid',
      'tablet',
      { '0.075 mg': '966222', '0.1 mg': '892246' },
      [daily],
      ['Palpitations', '心悸'],
    ),
  ),
  therapy(
    diagnosis(
      'K21.9',
      '235595009',
      'Gastro-oesophageal reflux disease',
      '胃食管反流病',
      'Gastro-esophageal reflux disease without esophagitis',
    ),
    drug(['omeprazole', '奥美拉唑'], 'Prilosec', 'capsule', { '20 mg': '198051' }, [daily, twice], lowSodium),
    drug(['pantoprazole', '泮托拉唑'], 'Protonix', 'tablet', { '40 mg': '314200' }, [daily, twice], lowSodium),
  ),
  therapy(
    diagnosis('M10.9', '90560007', 'Gout', '痛风', 'Gout, unspecified'),
    drug(['allopurinol', '别嘌醇'], 'Zyloprim', 'tablet', { '100 mg': '197319', '300 mg': '197320' }, [daily], rash),
  ),
  therapy(
    diagnosis('M35.3', '65323003', 'Polymyalgia rheumatica', '风湿性多肌痛'),
    drug(['prednisolone', '泼尼松龙'], 'Millipred', 'tablet', { '5 mg': '198142' }, units(1, 1, 2, 3), ['Hyperglycaemia', '高血糖']),
  ),
  therapy(
    diagnosis('H20.9', '128473001', 'Uveitis', '葡萄膜炎', 'Unspecified iridocyclitis'),
    drug(
      ['prednisolone acetate', '醋酸泼尼松龙'],
      'Pred Forte',
      'eye drops',
      { '1%': '1376336' },
      [twice, dose(1, 4)],
      ['Raised eye pressure', '眼压升高'],
    ),
  ),
];

/** A year has one of these only if it is played with a secret. */
export const sensitiveTherapies: Therapy[] = [
  therapy(
    diagnosis('B20', '86406008', 'Human immunodeficiency virus infection', '人类免疫缺陷病毒感染', 'Human immunodeficiency virus disease'),
    drug(['dolutegravir', '多替拉韦'], 'Tivicay', 'tablet', { '50 mg': '1433873' }, [daily], rash),
  ),
  therapy(
    diagnosis('F32.9', '370143000', 'Major depressive disorder', '抑郁症', 'Major depressive disorder, single episode, unspecified'),
    drug(['sertraline', '舍曲林'], 'Zoloft', 'tablet', { '50 mg': '312941' }, [daily], lowSodium),
  ),
  therapy(
    diagnosis('F11.20', '75544000', 'Opioid dependence', '阿片类物质依赖', 'Opioid dependence, uncomplicated'),
    drug(['methadone', '美沙酮'], 'Dolophine', 'tablet', { '10 mg': '864706' }, [twice], slowPulse),
  ),
];

export const shortCourses: Therapy[] = [
  therapy(
    diagnosis('J01.90', '15805002', 'Acute sinusitis', '急性鼻窦炎', 'Acute sinusitis, unspecified'),
    drug(['amoxicillin', '阿莫西林'], 'Amoxil', 'capsule', { '500 mg': '308191' }, [thrice], rash),
  ),
  therapy(
    diagnosis('N39.0', '68566005', 'Urinary tract infection', '尿路感染', 'Urinary tract infection, site not specified'),
    drug(['ciprofloxacin', '环丙沙星'], 'Cipro', 'tablet', { '500 mg': '309309' }, [twice], rash),
  ),
  therapy(
    diagnosis('H10.9', '9826008', 'Conjunctivitis', '结膜炎', 'Unspecified conjunctivitis'),
    drug(['ciprofloxacin', '环丙沙星'], 'Ciloxan', 'eye drops', { '0.3%': '309307' }, [dose(1, 4)], rash),
  ),
];

const onWard = (rxnorm: string, ingredient: Words, brand: string, strength: string, form: Form, given: Dose) => ({
  product: { rxnorm, ingredient, brand, strength, form },
  dose: given,
});

/** What only a ward orders. */
export const wardMedicines: { product: Product; dose: Dose }[] = [
  onWard('854235', ['enoxaparin sodium', '依诺肝素钠'], 'Lovenox', '40 mg', 'injection', daily),
  onWard('1719291', ['furosemide', '呋塞米'], 'Lasix', '40 mg', 'injection', twice),
  onWard('283669', ['pantoprazole', '泮托拉唑'], 'Protonix', '40 mg', 'injection', daily),
  onWard('1665021', ['ceftriaxone', '头孢曲松'], 'Rocephin', '1000 mg', 'injection', daily),
  onWard('313782', ['acetaminophen', '对乙酰氨基酚'], 'Tylenol', '325 mg', 'tablet', dose(2, 4)),
  onWard('1049621', ['oxycodone', '羟考酮'], 'Roxicodone', '5 mg', 'tablet', thrice),
];

/** What a ward gives once, without a standing order. */
export const singleDose = onWard('1740467', ['ondansetron', '昂丹司琼'], 'Zofran', '4 mg', 'injection', daily);

export const reasonsForAdmission = [
  diagnosis('J18.9', '233604007', 'Pneumonia', '肺炎', 'Pneumonia, unspecified organism'),
  diagnosis('N17.9', '14669001', 'Acute kidney injury', '急性肾损伤', 'Acute kidney failure, unspecified'),
  diagnosis('K92.2', '74474003', 'Gastrointestinal haemorrhage', '消化道出血', 'Gastrointestinal hemorrhage, unspecified'),
  diagnosis('I26.99', '59282003', 'Pulmonary embolism', '肺栓塞', 'Other pulmonary embolism without acute cor pulmonale'),
  diagnosis('L03.90', '128045006', 'Cellulitis', '蜂窝织炎', 'Cellulitis, unspecified'),
];

/** These are on nobody's problem list, so only their visits tell of them. */
export const reasonsForVisit = [
  diagnosis('C90.00', '109989006', 'Multiple myeloma', '多发性骨髓瘤', 'Multiple myeloma not having achieved remission'),
  diagnosis('D50.9', '87522002', 'Iron deficiency anaemia', '缺铁性贫血', 'Iron deficiency anemia, unspecified'),
  diagnosis('M54.50', '279039007', 'Low back pain', '腰痛', 'Low back pain, unspecified'),
  diagnosis('G47.33', '78275009', 'Obstructive sleep apnoea', '阻塞性睡眠呼吸暂停', 'Obstructive sleep apnea (adult) (pediatric)'),
];

/** How laboratories report a test in one system of units. `factor` converts from the conventional unit. */
export interface Scale {
  loinc: string;
  unit: string;
  factor: number;
  decimals: number;
}

export interface Test {
  words: Words;
  otherNames: string[];
  /** The short name, which also serves as a local code. */
  mnemonic: string;
  /** The CPT codes under which the test is billed: alone, or in a panel. */
  billing: string[];
  specimen: Words;
  /** The reference range in the conventional unit. */
  range: readonly [number, number];
  conventional: Scale;
  si: Scale;
}

type Names = [mnemonic: string, english: string, chinese: string, ...others: string[]];
const scale = (loinc: string, unit: string, decimals: number, factor = 1): Scale => ({ loinc, unit, factor, decimals });

function test(names: Names, specimen: Words, billing: string[], range: Test['range'], conventional: Scale, si = conventional): Test {
  const [mnemonic, english, chinese, ...otherNames] = names;
  return { words: [english, chinese], otherNames, mnemonic, billing, specimen, range, conventional, si };
}

const serum: Words = ['Serum', '血清'];
const blood: Words = ['Blood', '全血'];
const urine: Words = ['Urine', '尿液'];

// Creatinine and sodium in urine have the names of the tests in serum, and sodium has the same unit in both.
export const tests: Test[] = [
  test(
    ['CREA', 'Creatinine', '肌酐', 'Creatinine, serum', 'CREAT'],
    serum,
    ['82565', '80048'],
    [0.6, 1.2],
    scale('2160-0', 'mg/dL', 2),
    scale('14682-9', 'umol/L', 0, 88.4),
  ),
  test(['K', 'Potassium', '钾', 'Potassium level'], serum, ['84132', '80048'], [3.5, 5.1], scale('2823-3', 'mmol/L', 1)),
  test(['NA', 'Sodium', '钠', 'Sodium level'], serum, ['84295', '80048'], [135, 145], scale('2951-2', 'mmol/L', 0)),
  test(
    ['HGB', 'Haemoglobin', '血红蛋白', 'Hemoglobin', 'Hgb'],
    blood,
    ['85018', '85025'],
    [12, 16],
    scale('718-7', 'g/dL', 1),
    scale('718-7', 'g/L', 0, 10),
  ),
  test(
    ['GLU', 'Glucose', '葡萄糖', 'Glucose level'],
    serum,
    ['82947', '80048'],
    [70, 110],
    scale('2345-7', 'mg/dL', 0),
    scale('14749-6', 'mmol/L', 1, 0.0555),
  ),
  test(['A1C', 'Haemoglobin A1c', '糖化血红蛋白', 'HbA1c'], blood, ['83036'], [4, 6], scale('4548-4', '%', 1)),
  test(
    ['CHOL', 'Cholesterol', '总胆固醇', 'Cholesterol, total'],
    serum,
    ['82465', '80061'],
    [120, 200],
    scale('2093-3', 'mg/dL', 0),
    scale('14647-2', 'mmol/L', 2, 0.02586),
  ),
  test(
    ['UCREA', 'Creatinine', '肌酐', 'Creatinine, urine'],
    urine,
    ['82570'],
    [30, 260],
    scale('2161-8', 'mg/dL', 0),
    scale('14683-7', 'umol/L', 0, 88.4),
  ),
  test(['UNA', 'Sodium', '钠', 'Sodium, urine'], urine, ['84300'], [25, 110], scale('2955-3', 'mmol/L', 0)),
];
