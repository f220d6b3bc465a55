// Line drawings of 24 by 24. They stand beside words, so nobody has to read them.
const shapes = {
  home: "M3.5 11.5 12 4l8.5 7.5M6 10v10h4.5v-5.5h3V20H18V10",
  heart: "M12 20C1 13 2.5 5 8 5c2 0 3.3 1.2 4 2.5C12.7 6.2 14 5 16 5c5.5 0 7 8-4 15Z",
  person: "M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8ZM4.5 20.5c0-7.5 15-7.5 15 0",
  medicine: "M5 13l8-8a4.2 4.2 0 0 1 6 6l-8 8a4.2 4.2 0 0 1-6-6ZM9 9l6 6",
  syringe: "M6 14l8-8 4 4-8 8H6ZM6 18l-3 3M16 8l3-3M17 3l4 4M10 10l2 2",
  bell: "M4.5 17.5h15l-2-3V10a5.5 5.5 0 0 0-11 0v4.5ZM10 20.5h4",
  phone: "M7 3h10v18H7ZM11 18h2",
  eye: "M2.5 12S6 5.5 12 5.5 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12ZM12 9a3 3 0 1 0 0 6 3 3 0 0 0 0-6Z",
  records: "M6 3.5h8.5L19 8v12.5H6ZM14 3.5V8.5h5M9 12.5h7M9 16h7",
  share: "M12 14.5V3.5M8 7.5l4-4 4 4M5 12v8.5h14V12",
  emergency: "M9 3.5h6V9h5.5v6H15v5.5H9V15H3.5V9H9Z",
  safety: "M12 3.5 19.5 6v6c0 4.5-3 7.5-7.5 9-4.5-1.5-7.5-4.5-7.5-9V6ZM8.5 12l2.5 2.5 4.5-5",
  people:
    "M9 4.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7ZM2.5 20c0-3.5 2.5-5.5 6.5-5.5s6.5 2 6.5 5.5M16 4.8a3.5 3.5 0 0 1 0 6.4M17.5 14.8c2.5.6 4 2.4 4 5.2",
  write: "M4 20l1-4.5L16 4.5 19.5 8 8.5 19ZM13.5 7 17 10.5",
  question: "M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17ZM9.5 9.5c0-3.5 5-3.5 5 0 0 2-2.5 2-2.5 4.3M12 16.7v.2",
  hospital: "M4.5 20.5v-14h15v14M2.5 20.5h19M12 9v5M9.5 11.5h5M10 20.5v-3.5h4v3.5M8.5 6.5v-3h7v3",
  results: "M3 12.5h4l2.5-7.5 5 14 2.5-6.5h4",
  picture: "M4 5h16v14H4ZM4 16.5l5-5 4 4 2.5-2.5 4.5 4.5M15 9v.2",
  camera: "M4 7.5h3.5L9 5h6l1.5 2.5H20V19H4ZM12 9.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7Z",
  search: "M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13ZM15.5 15.5 20.5 20.5",
  settings:
    "M4 7.5h9M17 7.5h3M4 16.5h3M11 16.5h9M15 5.2a2.3 2.3 0 1 0 0 4.6 2.3 2.3 0 0 0 0-4.6ZM9 14.2a2.3 2.3 0 1 0 0 4.6 2.3 2.3 0 0 0 0-4.6Z",
  warning: "M12 4 21.5 20h-19ZM12 10v4.5M12 17.2v.2",
  good: "M5 12.5l4.5 4.5L19 7.5",
  info: "M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17ZM12 11v5.5M12 7.6v.2",
  close: "M6 6l12 12M18 6 6 18",
  back: "M14.5 5.5 8 12l6.5 6.5",
  forward: "M9.5 5.5 16 12l-6.5 6.5",
  print: "M7 9V3.5h10V9M7 17.5H4V9h16v8.5h-3M7 14h10v6.5H7Z",
  download: "M12 3.5v11M8 10.5l4 4 4-4M4.5 20h15",
};

export type IconName = keyof typeof shapes;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={shapes[name]} />
    </svg>
  );
}
