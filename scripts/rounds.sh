#!/usr/bin/env bash
# Runs the benchmarks of a test binary in rounds, the disk first in each, so that what the machine does meanwhile meets
# them all alike:
#
#   scripts/rounds.sh 5 bin/bench.test
#   scripts/rounds.sh 1 bin/bench.test 1x    each with this -benchtime, in place of its own
set -euo pipefail
rounds=$1
binary=$2
benchtime=${3:-}

# bench NAME BENCHTIME fails without a figure. Go itself passes if a benchmark is skipped or does not exist.
bench() {
	"$binary" -test.run '^$' -test.bench "^Benchmark$1\$" -test.benchtime "${benchtime:-$2}" | awk -v name="$1" '
		{ print }
		/^Benchmark/ && $2 > 0 { measured = 1 }
		END {
			if (!measured) print "error: Benchmark" name " has measured nothing" >"/dev/stderr"
			exit !measured
		}'
}

for ((i = 0; i < rounds; i++)); do
	bench Disk 1000x
	bench PHPPush 16000x
	bench PHPCycle 16000x
	bench PHPSteps 10x
	bench PHPLock 8000x
	bench PHPLockHandOver 1000x
	bench PHPDispatch 30000x
	bench PHPPublish 100000x
	bench PHPProcesses 3200x
	bench PHPMemory 1x
done
