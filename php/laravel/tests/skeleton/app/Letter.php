<?php

declare(strict_types=1);

namespace App;

use Illuminate\Mail\Mailable;

final class Letter extends Mailable
{
    public ?string $messageGroup = null;

    public function __construct(public Customer $customer)
    {
    }
}
