// Holds the phrases of what patients submit: error reports and their own documents.
#pragma once

#define CADUCEUS_SUBMISSION_PHRASES(X)                                                                                         \
  X(origin_patient, "Provided by the patient")                                                                                 \
  X(origin_system, "Sent by the hospital's system")                                                                            \
  X(receipt_service_holds, "the inclusion proof: the record is in this block, signed in by {1}. {0}")                          \
  X(signer_name_reserved, "this name is reserved for the hospital's own signing keys: choose another --name")                  \
  X(report_text_size, "write a message of up to 1,000 characters")                                                             \
  X(report_not_sent, "Your report was not sent")                                                                               \
  X(report_sent, "{0} has your report, and has not answered yet.")                                                             \
  X(report_unsent, "{0} cannot be reached. Your report is saved, and will be sent while your app is open.")                    \
  X(report_answer, "{0} answered: {1}")                                                                                        \
  X(report_record, "Record {0}: {1} ({2})")                                                                                    \
  X(report_answer_sent, "The answer is saved, and is on its way to the patient.")                                              \
  X(report_answered_before, "your answer was not sent, because this report already has one: {0}")                              \
  X(no_error_reports, "There are no error reports to show.")                                                                   \
  X(no_open_report, "\"{0}\" does not identify an open report: see caduceus hospital error-reports")                           \
  X(no_answered_report, "\"{0}\" does not identify an answered report: see caduceus patient error list")                       \
  X(document_title_size, "give the document a title of up to 80 characters")                                                   \
  X(document_bad_date, "give a date such as 2024-03-15 that is not in the future")                                             \
  X(document_not_added, "The document was not added")                                                                          \
  X(document_unreachable, "{0} cannot be reached. Check your connection and try again: nothing is done twice.")                \
  X(document_progress, "Sending the document: {0}%")                                                                           \
  X(document_added, "{0} has stored the document.")                                                                            \
  X(document_known, "{0} already has this document. It keeps its first title and date.")                                       \
  X(export_added, "{0} has stored the records, marked as provided by you.")                                                    \
  X(export_skipped, "Files left out ({0}): {1}. If one is a medical photo or letter, add it by itself.")                       \
  X(export_part_refused, "Not added: {0}, because {1}.")                                                                       \
  X(export_too_large, "The export is too large to add whole, so what matters most was added. Left out: {0}.")                  \
  X(export_counted, "{0} ({1})")                                                                                               \
  X(export_counted_files, "other files ({0}): {1}")                                                                            \
  X(export_being_read, "{0} is still reading your records. Keep the app open for a few minutes, or they are not added.")       \
  X(export_read_slowly, "{0} is still reading your records. Add the same file again later: nothing is done twice.")            \
  X(export_partly_read, "Some of it is only text, or could not be read. Check your allergies and medicines.")                  \
  X(export_not_hidden, "These records can be read in an emergency, and may repeat what you have hidden.")                      \
  X(export_interrupted,                                                                                                        \
    "Stored: {0}. Once the app has updated, check under Health that it is yours. {2} Not added: {1} and any later parts. {3}") \
  X(export_unnamed, "The file does not say whose it is. It was added for {0}: withdraw it if that is wrong.")                  \
  X(export_has_earlier, "Records that you added earlier still count. Withdraw any that these replace.")                        \
  X(document_withdrawn, "{0} has erased the document.")
