<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Foundation\Bus\Dispatchable;
use Illuminate\Queue\InteractsWithQueue;
use Illuminate\Queue\SerializesModels;
use Pogod\Laravel\HasSteps;

/** The example of the guide. */
final class FulfilOrder implements ShouldQueue
{
    use Dispatchable;
    use HasSteps;
    use InteractsWithQueue;
    use Queueable;
    use SerializesModels;

    public int $tries = 2;

    public function __construct(public int $order)
    {
    }

    public function signalKey(): int
    {
        return $this->order;
    }

    public function handle(): void
    {
        $charge = $this->step('charge', fn () => Stripe::charge($this->order)->id);
        $this->step('receipt', fn () => dispatch(new SendReceipt($charge)));

        if ($this->waitFor('delivered', timeout: now()->addDays(14))) {
            $this->sleep('before-review', now()->addDays(3));
            $this->step('review', fn () => dispatch(new AskForReview($this->order)));
        }
    }
}
