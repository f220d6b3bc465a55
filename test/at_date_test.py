"""Runs under at_date.sh with the date 2040-06-01: the wall clock has moved, and monotonic deadlines still fire."""
import ctypes, select, time

assert time.gmtime().tm_year == 2040
time.sleep(0.01)

# Asio arms a timer that is already due in this way.
TFD_TIMER_ABSTIME = 1
libc = ctypes.CDLL(None)
timer = libc.timerfd_create(time.CLOCK_MONOTONIC, 0)
assert libc.timerfd_settime(timer, TFD_TIMER_ABSTIME, (ctypes.c_long * 4)(0, 0, 0, 1), None) == 0
assert select.select([timer], [], [], 10)[0]
