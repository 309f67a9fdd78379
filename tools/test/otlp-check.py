"""Reads OTLP in JSON, one request on each line, by the schema of the protocol; anything unknown or misplaced fails."""

import base64
import json
import sys

from google.protobuf import json_format
from opentelemetry.proto.collector.logs.v1.logs_service_pb2 import ExportLogsServiceRequest
from opentelemetry.proto.collector.metrics.v1.metrics_service_pb2 import ExportMetricsServiceRequest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

requests = {
    "resourceSpans": ExportTraceServiceRequest,
    "resourceMetrics": ExportMetricsServiceRequest,
    "resourceLogs": ExportLogsServiceRequest,
}


def in_base64(value):
    """Ids are hex in OTLP, where protobuf's own JSON has base64."""
    if isinstance(value, list):
        return [in_base64(each) for each in value]
    if not isinstance(value, dict):
        return value
    return {
        key: base64.b64encode(bytes.fromhex(each)).decode()
        if key in ("traceId", "spanId", "parentSpanId")
        else in_base64(each)
        for key, each in value.items()
    }


for line in sys.stdin:
    request = json.loads(line)
    (name,) = request
    read = json_format.ParseDict(in_base64(request), requests[name]())
    if len(read.SerializeToString()) == 0:
        sys.exit(f"{name} is empty")
