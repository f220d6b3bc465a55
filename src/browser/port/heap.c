// Is the module's allocator, for one thread. That of wasi-libc would be a hundredth of all that a phone loads.
//
// A block begins with its size, which is a multiple of 16, four bytes before what the caller gets. A small block that is
// given back waits for the next request of its size. A large one joins its free neighbours.
#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

typedef struct Block {
  size_t size;
  struct Block* next;  // only while it is free
} Block;

enum { head = sizeof(size_t), grain = 16, most_small = 1024, page = 65536, most = 1 << 30 };

static Block* small[most_small / grain + 1];  // by size
static Block* large;                          // by address

static Block* at(void* from, size_t bytes) { return (Block*)((char*)from + bytes); }
static Block* block_of(void* memory) { return (Block*)((char*)memory - head); }

static void join_next(Block* block) {
  if (at(block, block->size) != block->next) return;
  block->size += block->next->size;
  block->next = block->next->next;
}

static void give_back(Block* block) {
  Block *before = NULL, **link = &large;
  for (; *link != NULL && *link < block; link = &before->next) before = *link;
  block->next = *link;
  *link = block;
  join_next(block);
  if (before != NULL) join_next(before);
}

// Makes the memory large enough for a block, of which the last free one may be a part. What is new begins with the bytes
// that had to be left at the old end.
static int grow(size_t size, Block* last) {
  static char* end;
  if (last != NULL && at(last, last->size) == block_of(end)) size -= last->size;
  const size_t more = (size + grain + page - 1) / page * page;
  char* const begin = sbrk((intptr_t)more);
  if (begin == (char*)-1) return 0;
  Block* const block = begin == end ? block_of(begin) : block_of(begin + grain);
  end = begin + more;
  block->size = (size_t)(end - head - (char*)block);
  give_back(block);
  return 1;
}

// Takes the front of the first free block that is large enough.
static Block* take(size_t size) {
  Block* block = NULL;
  do {
    for (Block** link = &large; *link != NULL; link = &block->next) {
      block = *link;
      if (block->size < size) continue;
      *link = block->next;
      if (block->size > size) {
        *at(block, size) = (Block){block->size - size, block->next};
        *link = at(block, size);
      }
      block->size = size;
      return block;
    }
  } while (grow(size, block));
  return NULL;
}

void* malloc(size_t wanted) {
  if (wanted > most) return NULL;
  const size_t size = (wanted + head + grain - 1) / grain * grain;
  Block* block = size <= most_small ? small[size / grain] : NULL;
  if (block != NULL) {
    small[size / grain] = block->next;
  } else {
    block = take(size);
  }
  return block != NULL ? at(block, head) : NULL;
}

void free(void* memory) {
  if (memory == NULL) return;
  Block* const block = block_of(memory);
  if (block->size > most_small) return give_back(block);
  block->next = small[block->size / grain];
  small[block->size / grain] = block;
}

void* calloc(size_t count, size_t size) {
  void* const memory = size != 0 && count > most / size ? NULL : malloc(count * size);
  return memory != NULL ? memset(memory, 0, count * size) : NULL;
}

void* realloc(void* old, size_t wanted) {
  void* const memory = malloc(wanted);
  if (memory == NULL || old == NULL) return memory;
  const size_t had = block_of(old)->size - head;
  memcpy(memory, old, had < wanted ? had : wanted);
  free(old);
  return memory;
}

// Nothing in the module wants a larger alignment.
void* aligned_alloc(size_t alignment, size_t wanted) { return alignment <= grain ? malloc(wanted) : NULL; }
int posix_memalign(void** memory, size_t alignment, size_t wanted) { return (*memory = aligned_alloc(alignment, wanted)) ? 0 : ENOMEM; }

// wasi-libc calls these names itself.
void* __libc_malloc(size_t wanted) { return malloc(wanted); }
void* __libc_calloc(size_t count, size_t size) { return calloc(count, size); }
void __libc_free(void* memory) { free(memory); }
