/* shut-down <directory>: simulates a power failure. The directory's file system loses all unsynced data and returns
   EIO from then on. Uses FS_IOC_SHUTDOWN with NOLOGFLUSH, which ext4 and xfs support. Needs CAP_SYS_ADMIN. */
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/ioctl.h>

#define SHUTDOWN _IOR('X', 125, uint32_t)

int main(int count, char **arguments) {
  uint32_t no_log_flush = 2;
  int directory = count == 2 ? open(arguments[1], O_RDONLY | O_DIRECTORY) : -1;
  if (directory == -1 || ioctl(directory, SHUTDOWN, &no_log_flush) == -1) {
    perror("shut-down");
    return 1;
  }
  return 0;
}
