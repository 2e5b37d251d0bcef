<?php

declare(strict_types=1);

namespace App;

use AllowDynamicProperties;
use Illuminate\Bus\Batchable;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;
use Illuminate\Support\Facades\DB;
use RuntimeException;
use Throwable;

/** A job that does what it is told, and notes it in the ledger. */
#[AllowDynamicProperties]
class Step implements ShouldQueue
{
    use Batchable;
    use InteractsWithQueue;
    use Queueable;

    /**
     * @param string $plan       one word for each attempt; the last one repeats; a+b does both
     * @param mixed  $properties Laravel's, such as tries: 5; labels for tags(); inFailed, a word for failed()
     */
    public function __construct(public string $name, public string $plan = 'succeed', mixed ...$properties)
    {
        foreach ($properties as $property => $value) {
            $this->$property = $value;
        }
    }

    public function tags(): array
    {
        return $this->labels ?? [];
    }

    public function handle(): void
    {
        $plan = explode(' ', $this->plan);
        $action = $plan[$this->attempts() - 1] ?? end($plan);

        Ledger::add($this->name, $action);
        array_map($this->perform(...), explode('+', $action));
    }

    public function failed(?Throwable $e): void
    {
        Ledger::add($this->name, class_basename($e ?? 'nothing'));
        $this->perform($this->inFailed ?? 'succeed');
    }

    private function perform(string $action): void
    {
        match ($action) {
            'succeed' => null,
            'throw' => throw new RuntimeException("$this->name broke \xff"),
            'abandon' => [DB::beginTransaction(), $this->perform('throw')],
            'release' => $this->release(),
            'postpone' => $this->release(3600),
            'delete' => $this->delete(),
            'fail' => $this->fail('given up'),
            'grow' => str_repeat($action, 33 << 20),
            'swell' => ini_set('memory_limit', '64M') . str_repeat($action, 33 << 20),
            'hang' => sleep(3600),
            'exit' => exit(1),
            'crash' => posix_kill(getmypid(), 9),
            'wait' => $this->waitAtGate(),
            'litter' => $this->litter(),
        };
    }

    private function waitAtGate(): void
    {
        while (!Ledger::of('gate')) {
            usleep(20_000);
        }
    }

    private function litter(): void
    {
        $state = [config('app.name'), app('translator')->getLocale(), DB::transactionLevel(), app('basket')];
        Ledger::add('found', json_encode($state));
        Ledger::add('booted', $GLOBALS['boot'] ??= uniqid());

        config(['app.name' => 'Litter']);
        app()->setLocale('pt');
        app('basket')->apples = 3;
        DB::beginTransaction();
    }
}
