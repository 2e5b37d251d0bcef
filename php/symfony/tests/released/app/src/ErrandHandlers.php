<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Reports;
use Pogod\Symfony\Steps;
use Symfony\Component\EventDispatcher\Attribute\AsEventListener;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;
use Symfony\Component\Messenger\Stamp\RedeliveryStamp;

final class ErrandHandlers
{
    /** The first releases lack these services. */
    public function __construct(private ?Steps $steps = null, private ?Reports $reports = null)
    {
    }

    /** It is done when the other handler goes to sleep, and must not run again. */
    #[AsMessageHandler(priority: 1)]
    public function prepare(Nap $nap): void
    {
        Story::note('first handler');
    }

    #[AsMessageHandler]
    public function run(Errand $errand): void
    {
        $plan = $errand->plan;

        match ($plan) {
            'sleeps', 'waits', 'fails' => Story::takeSteps($this->steps, $plan),
            'gathers', 'mourns', 'card', 'van', 'reports', 'early', 'late', 'kept', 'again' => Story::runWorkflow(
                $this->steps,
                $plan,
                fn (string $plan) => new Errand($plan),
                $this->reports->result(...),
            ),
            'retried', 'failed' => Story::failBeforeUpgrade() ?? Story::note($plan),
            default => Story::note($plan . bin2hex($errand->bytes)),
        };
    }

    #[AsEventListener]
    public function noteRetries(WorkerMessageReceivedEvent $event): void
    {
        if ($event->getReceiverName() === 'patient') {
            Story::noteValue('retries', RedeliveryStamp::getRetryCountFromEnvelope($event->getEnvelope()));
        }
    }
}
