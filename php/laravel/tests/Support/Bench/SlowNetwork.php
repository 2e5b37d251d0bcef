<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

use Symfony\Component\Process\Process;

/** The relays of bench/slownet. They end with this process. */
final class SlowNetwork
{
    /** @var resource its pipes are closed with it */
    private readonly mixed $process;

    /** @var list<resource> */
    private array $pipes = [];

    public function __construct(string $roundTrip)
    {
        $program = getenv('SCRATCH') . '/slownet';
        $build = ['scripts/env.sh', 'go', 'build', '-o', $program, './bench/slownet'];
        (new Process($build, dirname(__DIR__, 5), timeout: null))->mustRun();

        $this->process = proc_open([$program, $roundTrip], [['pipe', 'r'], ['pipe', 'w']], $this->pipes);
        $this->probe(); // waits until it has adjusted its delay, which other work would disturb
    }

    /** Returns the address of a new relay to the target. */
    public function add(string $target): string
    {
        return $this->ask("add $target");
    }

    /** Microseconds for a round trip. */
    public function probe(): int
    {
        return (int) $this->ask('probe');
    }

    /**
     * Throws if two nodes bypass the delay.
     *
     * @param list<int> $pids
     */
    public function check(array $pids): void
    {
        $this->ask('check ' . implode(' ', $pids));
    }

    private function ask(string $request): string
    {
        fwrite($this->pipes[0], "$request\n");

        return trim(throw_unless(fgets($this->pipes[1]), "slownet has failed at \"$request\"."));
    }
}
