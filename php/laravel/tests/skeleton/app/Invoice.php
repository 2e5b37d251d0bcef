<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Batchable;
use Illuminate\Queue\SerializesModels;

/** A job for a batch, with a model. */
final class Invoice
{
    use Batchable;
    use SerializesModels;

    public function __construct(public Customer $customer)
    {
    }
}
