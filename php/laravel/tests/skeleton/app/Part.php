<?php

declare(strict_types=1);

namespace App;

use Illuminate\Database\Eloquent\ModelNotFoundException;
use Pogod\Laravel\Reports;

/** A job without steps, which leaves its name as its result. */
final class Part extends Step
{
    use Reports;

    public function __wakeup(): void
    {
        throw_if($this->lacksModel ?? false, ModelNotFoundException::class);
    }

    public function handle(): void
    {
        parent::handle();
        throw_if(($this->failsOnce ?? false) && count(Ledger::of($this->name)) === 1);
        if (!$this->job->hasFailed()) {
            $this->result($this->name);
        }
    }
}
