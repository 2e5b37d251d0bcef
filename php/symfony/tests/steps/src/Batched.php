<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Steps;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Handler\Acknowledger;
use Symfony\Component\Messenger\Handler\BatchHandlerInterface;
use Symfony\Component\Messenger\Handler\BatchHandlerTrait;
use Throwable;

/** Tries a step for each ArrayObject of its batch. */
#[AsMessageHandler]
final class Batched implements BatchHandlerInterface
{
    use BatchHandlerTrait;

    public function __construct(private Steps $steps)
    {
    }

    public function __invoke(\ArrayObject $message, ?Acknowledger $ack = null): mixed
    {
        return $this->handle($message, $ack);
    }

    private function process(array $jobs): void
    {
        foreach ($jobs as [, $ack]) {
            try {
                $ack->ack($this->steps->step('row', fn () => Ledger::note('step row')));
            } catch (Throwable $e) {
                $ack->nack($e);
            }
        }
    }
}
