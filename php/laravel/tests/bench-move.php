<?php

// Times pogod:move from Redis and back, and reads the most memory that its process has had.
// The arguments are numbers of jobs, such as 100000 1000000. Only the first is moved back.

declare(strict_types=1);

use App\Traveller;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Redis;
use Pogod\Laravel\Tests\Support\MoveTestCase;

require 'PHPUnit/Autoload.php';
require __DIR__ . '/bootstrap.php';

$bench = new class ('bench') extends MoveTestCase {
    public function measure(int $count, bool $goesBack): void
    {
        $this->serveBeside('redis');
        Queue::connection('old')->push(new Traveller('one'));
        $payload = Redis::lpop('queues:default');
        for ($filled = 0; $filled < $count; $filled += 1000) {
            Redis::rpush('queues:default', ...array_fill(0, min(1000, $count - $filled), $payload));
        }

        $this->time('old pogod', $count, fn (): int => Queue::size());
        $goesBack && $this->time('pogod old', $count, fn (): int => Queue::connection('old')->size());
        $this->project->close();
    }

    private function time(string $arguments, int $count, callable $arrived): void
    {
        $began = microtime(true);
        $mover = $this->startArtisan("pogod:move $arguments");
        for ($peak = 0; $pid = $mover->getPid(); usleep(50_000)) {
            preg_match('/VmHWM:\s+(\d+)/', (string) @file_get_contents("/proc/$pid/status"), $found);
            $peak = $found[1] ?? $peak;
        }

        $rate = $count / (microtime(true) - $began);
        printf("%s: %d of %d jobs, %d a second, %.1f MiB\n", $arguments, $arrived(), $count, $rate, $peak / 1024);

        $log = $this->project->read('storage/logs/processes.log');
        throw_unless($mover->isSuccessful() && $arrived() === $count, "The move has failed:\n$log");
    }
};

foreach (array_slice($argv, 1) ?: [100_000] as $index => $count) {
    $bench->measure((int) $count, goesBack: $index === 0);
}
