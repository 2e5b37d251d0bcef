<?php

namespace App;

use Symfony\Component\Validator\Constraints\NotEqualTo;

final class Order
{
    /** @param list<string> $steps what Handlers::order() does in each try; the last one repeats */
    public function __construct(
        #[NotEqualTo('invalid')] public string $name,
        public array $steps = ['ok'],
        public string $data = '',
    ) {
    }
}
