<?php

namespace App;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Transport\Serialization\PhpSerializer;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;

/** Writes bodies that are no text, and needs its header back. */
final class ZipSerializer implements SerializerInterface
{
    public function encode(Envelope $envelope): array
    {
        $body = (new PhpSerializer())->encode($envelope)['body'];

        return ['body' => gzencode($body), 'headers' => ['Encoding' => 'gzip']];
    }

    public function decode(array $encodedEnvelope): Envelope
    {
        return match ($encodedEnvelope['headers']['Encoding']) {
            'gzip' => (new PhpSerializer())->decode(['body' => gzdecode($encodedEnvelope['body'])]),
        };
    }
}
