<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Steps;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Contracts\Service\Attribute\Required;

/** A message, and its handler, whose constructor does not show that it has steps. */
#[AsMessageHandler]
final class Indirect
{
    #[Required]
    public Steps $steps;

    /**
     * @param list<string> $before what happens before its step, as Ledger::act() takes it
     * @param list<string> $after
     */
    public function __construct(public string $name = '', public array $before = ['ok'], public array $after = ['ok'])
    {
    }

    public function __invoke(Indirect $message): void
    {
        Ledger::act("before $message->name", $message->before);
        $this->steps->step('charge', fn () => Ledger::note("step $message->name"));
        Ledger::act("after $message->name", $message->after);
    }
}
