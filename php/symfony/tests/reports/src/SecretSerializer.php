<?php

declare(strict_types=1);

namespace App;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Transport\Serialization\PhpSerializer;

final class SecretSerializer extends PhpSerializer
{
    public function encode(Envelope $envelope): array
    {
        return ['body' => base64_encode(~parent::encode($envelope)['body'])];
    }
}
