confinement:
  title: Confinement of file parsers
  no_seccomp: The kernel has no seccomp filters, so a malicious file that takes over a parser can damage stored files. Use a kernel with CONFIG_SECCOMP_FILTER, and no CPU emulation.
  no_landlock: The kernel has no Landlock, so Office files and DXF drawings get no preview. Use Linux 5.13 or newer with landlock in the boot parameter lsm.
