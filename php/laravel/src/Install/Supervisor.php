<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Str;
use Pogod\Laravel\Queue\QueueConfig;

/**
 * A supervisor of config/horizon.php, as Horizon 5 understands it.
 *
 * @internal
 */
final class Supervisor
{
    /** The settings that matter, with the values that Horizon gives to those that are left out. */
    private const DEFAULTS = [
        'connection' => null, 'queue' => null, 'balance' => null, 'minProcesses' => 1, 'maxProcesses' => 1,
        'maxJobs' => 0, 'memory' => 128, 'maxTries' => 0, 'backoff' => 0, 'sleep' => 3, 'timeout' => 60,
        'force' => false, 'maxTime' => 0, 'rest' => 0, 'nice' => 0,
    ];

    private const SHORT_NAMES = ['processes' => 'maxProcesses', 'tries' => 'maxTries'];
    private const QUEUE_NAME = '~^(?!failures$)[^\s/[:cntrl:]]{1,128}$~D';

    /** @var array<string, mixed> only those that were written, by the names of DEFAULTS */
    private array $settings = [];

    /** @param array<array-key, mixed> $written of two spellings of a setting, the later one counts */
    public function __construct(public readonly string $name, array $written)
    {
        foreach ($written as $key => $value) {
            $this->settings[self::SHORT_NAMES[$key] ?? Str::camel((string) $key)] = $value;
        }
    }

    public function changes(string $setting): bool
    {
        return $this->text($setting) !== (string) self::DEFAULTS[$setting];
    }

    /** A list is joined by commas. A null, as from a variable that is not set, is empty and not the default. */
    public function text(string $setting): string
    {
        return implode(',', (array) ($this->settings + self::DEFAULTS)[$setting]);
    }

    public function number(string $setting): int
    {
        return max(0, (int) $this->text($setting));
    }

    /** @return list<string> */
    public function queues(): array
    {
        return explode(',', $this->text('queue') ?: QueueConfig::queueOf($this->text('connection')));
    }

    public function runs(): bool
    {
        return $this->number('maxProcesses') > 0;
    }

    /** @return list<Pool> with balancing, one for each queue. They lack the queues that pogod cannot have. */
    public function pools(): array
    {
        $isBalanced = in_array($this->text('balance'), ['auto', 'simple'], true);
        $sets = $isBalanced ? array_chunk($this->queues(), 1) : [$this->queues()];
        $count = count($sets);
        $total = $this->runs() ? max($this->number('maxProcesses'), $count) : 0;

        $pools = [];
        foreach ($sets as $i => $queues) {
            $name = $count > 1 ? "$this->name-$queues[0]" : $this->name;
            $share = intdiv($total, $count) + ($i < $total % $count ? 1 : 0); // the first get the remainder
            $pools[] = new Pool($this, $name, [...preg_grep(self::QUEUE_NAME, array_unique($queues))], $share);
        }

        return $pools;
    }

    /** Whether Horizon lets a busy queue have more than its share of the processes. */
    public function lends(): bool
    {
        $count = count($this->queues());

        return $this->text('balance') === 'auto' && $count > 1
            && $this->number('maxProcesses') > $count * max(1, $this->number('minProcesses'));
    }
}
