<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;
use Pogod\Laravel\Postpones;
use RuntimeException;

/** A unique job whose plan has a word for each run, since a postponed run is no attempt. */
final class Hesitant extends Step implements ShouldBeUnique
{
    use Postpones;

    public function uniqueId(): string
    {
        return $this->name;
    }

    public function handle(): void
    {
        $plan = explode(' ', $this->plan);
        $action = $plan[count(Ledger::of($this->name))] ?? end($plan);
        Ledger::add($this->name, "$action#{$this->attempts()}");
        Ledger::add('order', $this->name);

        foreach (explode('+', $action) as $step) {
            match ($step) {
                'succeed' => null,
                'postpone' => $this->postpone(),
                'later' => $this->postpone(now()->addHour()),
                'group', 'queue' => $this->postpone(3600, hold: $step),
                'release' => $this->release(),
                'delete' => $this->delete(),
                'fail' => $this->fail('given up'),
                'throw' => throw new RuntimeException("$this->name broke"),
            };
        }
    }
}
