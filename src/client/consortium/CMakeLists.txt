caduceus_library(member_client
  HEADERS authority_client.h enrolling.h enrolment.h front_client.h invitation.h member.h member_backup.h sealed_file.h
          speaker.h
  SOURCES authority_client.cpp enrolling.cpp enrolment.cpp front_client.cpp invitation.cpp member.cpp member_backup.cpp
  USES roles runtime words)

